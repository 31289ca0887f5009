package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.GuestEvents.VmForcedOff;
import ha.model.event.GuestEvents.VmMovedExternally;
import ha.model.event.ResourceEvents.OperationNotice;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Described;
import ha.model.plan.SecondCopy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reaction to a resource that also runs on a node where the cluster has not started it. */
final class SecondCopyTest {
  private static final ResourceId APP = new ResourceId("app");

  private ConnectedControllers cluster = cluster("stickiness: 100");

  private static ConnectedControllers cluster(String options) {
    String resources =
        """
        resources:
          web: {agent: libvirt, with: {config: /etc/had/web.xml}, live-migration: true, %s, operations: {monitor: {interval: 10s}}}
          app: {agent: dummy, prefers: {alice: 100}}
        constraints:
          - order: [web, app]
        """
            .formatted(options);
    ConnectedControllers cluster =
        new ConnectedControllers(Samples.yaml(List.of(ALICE, BOB), resources), List.of(ALICE, BOB));
    cluster.on(ALICE).add(WEB);
    cluster.lead(ALICE, BOB);
    cluster.pass(Duration.ofSeconds(1));
    cluster.story.clear();
    return cluster;
  }

  private void find(ResourceId resource, NodeName node) {
    cluster.on(node).add(resource);
    cluster.step(node, new CoreEvent.FoundRunning(resource));
  }

  private List<String> actions() {
    cluster.pass(Duration.ofSeconds(2));
    return cluster.story.stream()
        .map(ConnectedControllers.Happening::text)
        .filter(text -> text.startsWith("st") || text.startsWith("migrate"))
        .toList();
  }

  private long events(Class<? extends Described> kind) {
    return cluster.record().history().stream().filter(event -> event.is(kind)).count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"stickiness: 100", "multiple-active: stop-unexpected"})
  void onlyTheSecondCopyOfAVmIsPoweredOff(String options) {
    cluster = cluster(options);
    find(WEB, BOB);
    assertThat(actions()).containsExactly("stop web on bob");
    assertThat(cluster.effects)
        .anyMatch(effect ->
            effect instanceof CoreEffect.RunAgent run
                && SecondCopy.isMarked(run.request().action().environment()));
    assertThat(events(VmForcedOff.class)).isOne();
    assertThat(cluster.record().failures()).isEmpty();
    assertThat(cluster.record().outages().nodes(WEB)).containsExactly(ALICE);
    assertThat(cluster.problems()).isEmpty();
  }

  @Test
  void aServiceIsFoundAgainAfterItsCopyWasStopped() {
    find(APP, BOB);
    assertThat(actions()).containsExactly("stop app on bob");
    find(APP, BOB);
    assertThat(actions()).containsExactly("stop app on bob", "stop app on bob");
    assertThat(events(OperationNotice.class)).isEqualTo(2);
  }

  @Test
  void aCopyThatStartsWithItsServerIsStoppedAlone() {
    cluster.on(BOB).addAll(List.of(WEB, APP));
    cluster.restart(BOB);
    cluster.lead(BOB, ALICE);
    assertThat(actions()).containsExactlyInAnyOrder("stop web on bob", "stop app on bob");
  }

  @Test
  void theConfigurationCanAskForARestart() {
    cluster = cluster("stickiness: 100, multiple-active: stop-start");
    find(WEB, BOB);
    assertThat(actions()).contains("stop web on bob", "stop web on alice");
  }

  @Test
  void aMigrationOutsideTheClusterIsAcceptedIfItsTargetReportsFirst() {
    cluster.on(ALICE).remove(WEB);
    find(WEB, BOB);
    assertThat(actions()).isEmpty();
    assertThat(events(VmMovedExternally.class)).isOne();
    assertThat(cluster.record().outages().nodes(WEB)).containsExactly(BOB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate_to web on alice", "migrate_from web on bob"})
  void anIncomingMigrationIsNoCopy(String moment) {
    cluster.during.put(moment, () -> find(WEB, BOB));
    var move =
        new OperatorOverride.Move(WEB, Optional.of(ALICE), Optional.of(BOB), Optional.empty());
    cluster.commit(new LedgerEntry.OverrideSet(cluster.wall(), move, "test", ""));
    assertThat(actions())
        .filteredOn(action -> action.contains("web"))
        .containsExactly("migrate_to web on alice", "migrate_from web on bob", "stop web on alice");
    assertThat(cluster.during).isEmpty();
    assertThat(cluster.story).noneMatch(line -> line.text().contains("outside the cluster"));
  }

  @Test
  void aFindingThatTheProbeDoesNotConfirmChangesNothing() {
    cluster.step(BOB, new CoreEvent.FoundRunning(WEB));
    assertThat(actions()).isEmpty();
  }

  @Test
  void aFailedStopOfTheCopyFencesOnlyItsNode() {
    cluster.exits.put("stop web on bob", 1);
    find(WEB, BOB);
    assertThat(actions()).containsExactly("stop web on bob");
    assertThat(cluster.effects)
        .anyMatch(effect -> effect instanceof CoreEffect.Fence fence && fence.node().equals(BOB));
  }

  @Test
  void aFailedMigrationLeavesTheVmRunningAndALaterCopyIsStoppedAlone() {
    cluster.exits.put("migrate_to web on alice", 1);
    var move =
        new OperatorOverride.Move(WEB, Optional.of(ALICE), Optional.of(BOB), Optional.empty());
    cluster.commit(new LedgerEntry.OverrideSet(cluster.wall(), move, "test", ""));
    assertThat(actions()).contains("migrate_to web on alice").doesNotContain("stop web on alice");
    cluster.story.clear();
    cluster.effects.clear();

    find(WEB, BOB);

    assertThat(actions()).containsExactly("stop web on bob");
    assertThat(cluster.effects.stream().filter(CoreEffect.RunAgent.class::isInstance))
        .map(effect -> ((CoreEffect.RunAgent) effect).request().action())
        .map(action -> action.operation() + " on " + action.node())
        .containsSubsequence("monitor on alice", "stop on bob");
  }
}
