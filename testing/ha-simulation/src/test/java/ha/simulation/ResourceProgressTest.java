package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.ProgressPage;
import ha.core.call.ApiCall;
import ha.model.ResourceId;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The progress that the leader reports to a waiting command. */
@Slow
final class ResourceProgressTest {
  private final ScriptedCluster cluster = new ScriptedCluster(1, 2, BlueprintWriter::withVolume);

  @Test
  void namesTheBusyResourceAndItsFailedOperation() {
    ResourceId vm = new ResourceId("vm");
    cluster
        .world
        .machines()
        .forEach(host -> host.trouble().set(Trouble.Kind.START_HANGS, "vm", Long.MAX_VALUE));
    String cursor =
        cluster
            .ask(Endpoints.ORDER, new OrderRequest(new Order.RestartOrder(vm, "")))
            .read(OrderAccepted.class)
            .cursor();

    assertThat(progressAfter(6, cursor).busy()).contains(List.of(vm));
    assertThat(progressAfter(10, cursor).events())
        .anyMatch(
            e -> e.kind() == ProgressPage.Kind.FAILED && e.resource().equals(Optional.of(vm)));
  }

  @Test
  void omitsSuccessfulNotifications() {
    String cursor =
        cluster
            .ask(
                Endpoints.ORDER,
                new OrderRequest(new Order.RestartOrder(new ResourceId("disk"), "")))
            .read(OrderAccepted.class)
            .cursor();

    assertThat(progressAfter(20, cursor).events())
        .extracting(ProgressPage.ProgressEvent::text)
        .anyMatch(text -> text.startsWith("demote disk"))
        .noneMatch(text -> text.startsWith("notify"));
  }

  /** A client reads the outages as soon as it sees the end. */
  @Test
  void endsOnlyWhenTheEndOfTheOutageIsRecorded() {
    cluster.world.network().setSlowness(Duration.ofMillis(300));
    ResourceId vm = new ResourceId("vm");
    String cursor =
        cluster
            .ask(Endpoints.ORDER, new OrderRequest(new Order.RestartOrder(vm, "")))
            .read(OrderAccepted.class)
            .cursor();
    List<OutageLog> atTheEnd = new ArrayList<>();

    followUntilSettled(cursor, () -> atTheEnd.add(cluster.record().outages()));
    cluster.await("the end", () -> !atTheEnd.isEmpty());

    assertThat(atTheEnd.getFirst().ongoing()).isEmpty();
    assertThat(atTheEnd.getFirst().ended()).extracting(Outage::service).contains(vm);
  }

  private void followUntilSettled(String cursor, Runnable then) {
    poll(
        cursor + "&patience=PT2S",
        page -> {
          if (page.settled()) {
            then.run();
          } else {
            followUntilSettled(page.cursor(), then);
          }
        });
  }

  private void poll(String cursor, Consumer<ProgressPage> listener) {
    cluster
        .leader()
        .call(
            new ApiCall("GET", Endpoints.PROGRESS.path(), "since=" + cursor, "", "root@alice"),
            reply -> listener.accept(reply.read(ProgressPage.class)));
  }

  private ProgressPage progressAfter(int seconds, String cursor) {
    cluster.pacer.advance(Duration.ofSeconds(seconds));
    List<ProgressPage> pages = new ArrayList<>();
    poll(cursor, pages::add);
    cluster.await("the progress", () -> !pages.isEmpty());
    return pages.getFirst();
  }
}
