package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.model.event.GuestEvents.GuestPoweredOff;
import ha.model.event.GuestEvents.VmMovedExternally;
import ha.model.event.ResourceEvents;
import ha.model.message.Described;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The leader's reaction to a VM that has disappeared from its node. */
final class GuestExitsTest {
  private ConnectedControllers cluster = cluster("");

  private static ConnectedControllers cluster(String parameters) {
    String resources =
        """
        resources:
          web: {agent: libvirt, with: {config: /etc/had/web.xml%s}, stickiness: 100, operations: {monitor: {interval: 10s}}}
          app: {agent: dummy, stickiness: 100}
        constraints:
          - order: [web, app]
        """
            .formatted(parameters);
    ConnectedControllers cluster =
        new ConnectedControllers(Samples.yaml(List.of(ALICE, BOB), resources), List.of(ALICE, BOB));
    cluster.on(ALICE).add(WEB);
    cluster.lead(ALICE, BOB);
    cluster.pass(Duration.ofSeconds(1));
    cluster.story.clear();
    return cluster;
  }

  private void vanish(String reason) {
    cluster.on(ALICE).remove(WEB);
    OperationRecord monitor =
        cluster.node(ALICE).report().history().stream()
            .filter(result -> result.resource().equals(WEB) && result.key().recurs())
            .findFirst()
            .orElseThrow();
    var gone =
        new OperationRecord.Answer(
            OperationRecord.Status.DONE, OcfExitCode.NOT_RUNNING, OcfExitCode.OK, reason);
    cluster.step(ALICE, new CoreEvent.OperationEnded(Optional.empty(), monitor.answered(gone)));
  }

  private List<String> actions() {
    cluster.pass(Duration.ofSeconds(1));
    return cluster.story.stream()
        .map(ConnectedControllers.Happening::text)
        .filter(text -> text.startsWith("st"))
        .toList();
  }

  private long events(Class<? extends Described> kind) {
    return cluster.record().history().stream().filter(event -> event.is(kind)).count();
  }

  @Test
  void aVmThatRunsOnAnotherNodeIsAcceptedThere() {
    cluster.on(BOB).add(WEB);
    vanish("");
    assertThat(actions()).isEmpty();
    assertThat(cluster.record().failures()).isEmpty();
    assertThat(cluster.record().outages().nodes(WEB)).containsExactly(BOB);
    assertThat(events(VmMovedExternally.class)).isOne();
  }

  @Test
  void aNewLeaderAlsoProbesFirst() {
    cluster.on(BOB).add(WEB);
    vanish("");
    cluster.lead(BOB, ALICE);
    assertThat(actions()).isEmpty();
    assertThat(cluster.record().outages().nodes(WEB)).containsExactly(BOB);
  }

  @Test
  void aMoveWhileTheDaemonWasStoppedStartsNoSecondCopy() {
    cluster.on(BOB).add(WEB);
    cluster.on(ALICE).remove(WEB);
    cluster.restart(ALICE);
    cluster.lead(BOB, ALICE);
    assertThat(actions()).noneMatch(action -> action.contains("web"));
  }

  @Test
  void aCrashIsOneFailureEvenIfTheMonitorRepeatsIt() {
    vanish("");
    vanish("");
    assertThat(actions()).containsSubsequence("stop web on alice", "start web on alice");
    assertThat(events(ResourceEvents.OperationFailed.class)).isOne();
  }

  @Test
  void aPowerOffIsNoFailureUnlessItRepeatsEndlessly() {
    for (int i = 0; i < 10; i++) {
      vanish(GuestPoweredOff.EXIT_REASON);
      assertThat(actions()).contains("start web on alice").doesNotContain("start web on bob");
    }
    assertThat(events(GuestPoweredOff.class)).isEqualTo(10);
    assertThat(cluster.record().failures()).isEmpty();
    vanish(GuestPoweredOff.EXIT_REASON);
    cluster.settle();
    assertThat(cluster.record().failures()).hasSize(1);
  }

  @Test
  void aSettingLeavesTheVmOff() {
    cluster = cluster(", on-poweroff: stop");
    vanish(GuestPoweredOff.EXIT_REASON);
    assertThat(actions()).noneMatch(action -> action.startsWith("start"));
    assertThat(cluster.record().override("target-role/web")).isPresent();
    assertThat(cluster.record().outages().ongoing()).doesNotContainKey(WEB);
  }
}
