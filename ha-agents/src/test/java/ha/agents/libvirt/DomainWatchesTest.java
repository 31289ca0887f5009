package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Observer;
import ha.agents.Operation;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.agents.command.MonoClock;
import ha.agents.command.ProcessView;
import ha.host.libvirt.DomainStats;
import ha.host.libvirt.LibvirtDriver;
import ha.host.view.HostView;
import ha.host.view.ToolView;
import ha.model.MonoTime;
import ha.model.ResourceId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class DomainWatchesTest {
  private final ToolView<Map<String, DomainStats>> tool =
      new HostView(MonoClock.SYSTEM).libvirt(LibvirtDriver.SYSTEM);
  private final DomainWatches watches = new DomainWatches(tool);
  private final List<Consumer<String>> eventStreams = new ArrayList<>();
  private final List<String> changedDomains = new CopyOnWriteArrayList<>();

  @Test
  void onlyTheGuestsOwnRequestIsAPowerOff() {
    try (Watch _ = watch("web")) {
      String event = "event 'lifecycle' for domain 'web': ";
      eventStreams.getFirst().accept(event + "Shutdown Finished after host request");
      assertThat(watches.hasPoweredOff("web")).isFalse();
      eventStreams.getFirst().accept(event + "Shutdown Finished after guest request");
      eventStreams.getFirst().accept(event + "Stopped Shutdown");
      assertThat(watches.hasPoweredOff("web")).isTrue();
    }
    assertThat(watches.hasPoweredOff("web")).isFalse();
  }

  @Test
  void domainsShareOneEventStreamUntilTheLastWatchIsClosed() {
    try (Watch _ = watch("web")) {
      try (Watch _ = watch("web2")) {
        assertThat(eventStreams).hasSize(1);
        eventStreams.getFirst().accept("event 'lifecycle' for domain 'web2': Stopped Failed");
      }
      eventStreams.getFirst().accept("event 'lifecycle' for domain 'web2': Started Booted");
      eventStreams.getFirst().accept("event 'lifecycle' for domain web: Suspended Paused");
    }
    assertThat(changedDomains).containsExactly("web2", "web");
    assertThat(eventStreams).isEmpty();
    try (Watch _ = watch("web")) {
      assertThat(eventStreams).hasSize(1);
    }
  }

  @Test
  void noticesAnExitWithoutAnEvent() throws IOException {
    Process qemu = new ProcessBuilder("cat").start();
    try (Watch _ = watch("mail", view(ProcessHandle.current().pid()));
        Watch _ = watch("web", view(qemu.pid()))) {
      qemu.destroyForcibly();
      await().atMost(Duration.ofMinutes(1)).until(() -> !changedDomains.isEmpty());
      assertThat(changedDomains).containsExactly("web");
    }
  }

  @Test
  void aHungQemuDoesNotHideTheOtherDomains() throws InterruptedException {
    Calls calls =
        new Calls("libvirt", "web")
            .every(Duration.ofSeconds(10))
            .running((command, _) ->
                command.arguments().contains("--balloon")
                    ? new CommandOutcome.Expired("", List.of(), List.of())
                    : new CommandOutcome.Exited(
                        0, "Domain: 'web'\n  state.state=1\n", Duration.ZERO));
    List<Boolean> answers = new ArrayList<>();
    try (Watch _ = watch("web")) {
      for (int round = 0; round < 3; round++) {
        answers.add(watches.isStillRunning(Virsh.local(calls.of(Operation.MONITOR)), "web"));
        tool.outdate(new ResourceId("web"), false);
      }
    }
    assertThat(answers)
        .as("a new watch, a timeout, and a query without counters")
        .containsExactly(false, false, true);
  }

  private static ProcessView view(long pid) {
    return new ProcessView(pid, "qemu", 'S', 1, pid, pid, 0);
  }

  private Watch watch(String name, ProcessView... qemu) {
    Commands commands =
        new Commands() {
          @Override
          public CommandOutcome run(Command command, MonoTime deadline) {
            throw new AssertionError(command);
          }

          @Override
          public Following follow(Command command, Consumer<String> lines) {
            eventStreams.add(lines);
            return () -> eventStreams.remove(lines);
          }
        };
    Observer observer =
        new Observer() {
          @Override
          public void ended(AgentResult result) {
            throw new AssertionError("only a monitor may decide that a domain has stopped");
          }

          @Override
          public void changed() {
            changedDomains.add(name);
          }
        };
    AgentCall call = new Calls("libvirt", name).running(commands).of(Operation.MONITOR);
    return watches.add(call, name, List.of(qemu), () -> false, observer);
  }
}
