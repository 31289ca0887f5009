package ha.host.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.host.ToolQuery;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tool answers each query with the number of that query. */
final class ToolViewTest implements Commands {
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId MAIL = new ResourceId("mail");
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private MonoTime now = new MonoTime(0);
  private final ToolView<String> view = new ToolView<>(List.of("events"), () -> now);
  private final List<Consumer<String>> streams = new ArrayList<>();
  private final List<ResourceId> notified = new ArrayList<>();
  private Optional<CommandOutcome> failure = Optional.empty();
  private Runnable duringQuery = () -> {};
  private boolean streamRuns = true;
  private int queries;

  @BeforeEach
  void watchBoth() {
    for (ResourceId id : List.of(WEB, MAIL)) {
      view.watch(id, this, id.value()::equals, () -> notified.add(id));
      view.outdate(id, true);
    }
  }

  private Optional<String> monitor(ResourceId id) throws InterruptedException, TimeoutException {
    try {
      return view.read(
          new ToolView.MonitorRun(id, INTERVAL, this, now.plus(INTERVAL)),
          ToolQuery.text(List.of("tool")));
    } finally {
      view.outdate(id, false);
    }
  }

  @Test
  void aRoundSharesOneQueryAndOneStream() throws Exception {
    assertThat(monitor(WEB)).contains("1");
    assertThat(monitor(MAIL)).contains("1");
    assertThat(streams).hasSize(1);
  }

  @Test
  void aReadingOfThePreviousRoundIsNotUsed() throws Exception {
    now = now.plus(INTERVAL.minusMillis(1));
    monitor(WEB);
    now = now.plus(Duration.ofMillis(1));
    assertThat(monitor(MAIL)).contains("2");
  }

  @Test
  void anEarlyMonitorGetsANewReading() throws Exception {
    monitor(WEB);
    assertThat(monitor(WEB)).contains("2");
  }

  @Test
  void anEventDuringTheQueryOutdatesIt() throws Exception {
    duringQuery = () -> streams.getFirst().accept("mail");
    monitor(WEB);
    assertThat(notified).containsExactly(MAIL);
    assertThat(view.latest()).isEmpty();
    assertThat(monitor(MAIL)).contains("2");
  }

  @Test
  void aNewResourceGetsANewReading() throws Exception {
    monitor(WEB);
    assertThat(monitor(new ResourceId("new"))).contains("2");
  }

  @Test
  void aLostStreamMakesTheStateUnknown() throws Exception {
    monitor(WEB);
    assertThat(view.wasQuiet(WEB)).as("the watch is new").isFalse();
    assertThat(view.wasQuiet(WEB)).isTrue();
    streamRuns = false;
    assertThat(view.latest()).isEmpty();
    assertThat(view.wasQuiet(WEB)).isFalse();
    streamRuns = true;
    assertThat(view.wasQuiet(WEB)).as("events were lost meanwhile").isFalse();
  }

  @Test
  void anOldReadingIsUnknown() throws Exception {
    monitor(WEB);
    assertThat(view.latest()).isPresent();
    now = now.plus(INTERVAL.multipliedBy(2));
    assertThat(view.latest()).isEmpty();
  }

  @Test
  void aFailedQueryReplacesTheEarlierReading() throws Exception {
    monitor(WEB);
    failure = Optional.of(new CommandOutcome.Exited(1, "1", Duration.ZERO));
    assertThat(monitor(WEB)).isEmpty();
    assertThat(monitor(MAIL)).isEmpty();
  }

  @Test
  void aShortDeadlineDoesNotTimeOutTheOthers() throws Exception {
    failure = Optional.of(new CommandOutcome.Expired("", List.of(), List.of()));
    var hurried = new ToolView.MonitorRun(WEB, INTERVAL, this, now.plus(Duration.ofSeconds(1)));
    assertThatThrownBy(() -> view.read(hurried, ToolQuery.text(List.of("tool"))))
        .isInstanceOf(TimeoutException.class);
    failure = Optional.empty();
    assertThat(monitor(MAIL)).contains("2");
  }

  @Test
  void aRoundWaitsForAHungToolOnlyOnce() {
    failure = Optional.of(new CommandOutcome.Expired("", List.of(), List.of()));
    assertThatThrownBy(() -> monitor(WEB)).isInstanceOf(TimeoutException.class);
    assertThatThrownBy(() -> monitor(MAIL)).isInstanceOf(TimeoutException.class);
    assertThat(queries).isOne();
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) {
    queries++;
    duringQuery.run();
    return failure.orElse(new CommandOutcome.Exited(0, "" + queries, Duration.ZERO));
  }

  @Override
  public Following follow(Command command, Consumer<String> lines) {
    streams.add(lines);
    return new Following() {
      @Override
      public boolean isRunning() {
        return streamRuns;
      }

      @Override
      public void close() {
        streams.remove(lines);
      }
    };
  }
}
