package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.core.api.FencePeerScene;
import ha.core.call.CallResult;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.NodeHistory;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Bob's daemon stops in maintenance mode, and DRBD on alice then loses its connection. */
final class AbsentReplicasTest extends FencePeerScene {
  private static final ResourceId DISK = new ResourceId("disk");
  private static final Incarnation FIRST = new Incarnation(1);

  AbsentReplicasTest() {
    super(
        "drbd",
        "disk: {agent: drbd, with: {resource: r0}, promotable: true}\n"
            + "  shared: {agent: drbd, with: {resource: r1}, promotable: {promoted-max: 2}}");
    commit(
        new LedgerEntry.TermBegan(
            AT, new Term(1), ALICE, new TreeMap<>(Map.of(ALICE, FIRST, BOB, FIRST))));
    set(new OperatorOverride.NodeMaintenance(BOB, Optional.empty()));
    reports(ALICE, ok("disk:0", "start"), ok("disk:0", "promote"));
  }

  private OperationRecord ok(String instance, String operation) {
    return done(instance, operation, OcfExitCode.OK);
  }

  private void set(OperatorOverride override) {
    commit(new LedgerEntry.OverrideSet(AT, override, "root@alice", ""));
  }

  private List<ResourceId> secondaries(OperationRecord... history) {
    var indexed = Optional.of(new IndexedDefinitions(definitions()));
    return DaemonAbsence.secondaries(
        BOB,
        new NodeHistory(List.of(history)),
        new ControllerView(record, indexed, FormerConfigurations.NONE));
  }

  private void leave(Optional<List<ResourceId>> secondaries) {
    commit(new LedgerEntry.NodeKeeps(AT, BOB, FIRST, new TreeSet<>(Set.of(DISK)), secondaries));
    commit(new LedgerEntry.NodeLeft(AT, BOB, FIRST));
  }

  private CallResult ask(Optional<Long> epoch) {
    return ask(ALICE, new FencePeerRequest(Optional.of("r0"), BOB, epoch, Optional.empty()), AT);
  }

  private void assertRefused() {
    assertThat(ask(Optional.empty()))
        .isInstanceOfSatisfying(
            CallResult.Refused.class,
            refused -> assertThat(refused.error().message()).contains("daemon on bob is stopped"));
  }

  @Test
  void onlyACertainSecondaryOfAVolumeWithOnePrimaryIsRecorded() {
    OperationRecord start = ok("disk:1", "start");
    assertThat(secondaries(start, ok("shared:1", "start"), ok("web", "start")))
        .containsExactly(DISK);
    assertThat(secondaries(start, ok("disk:1", "promote"))).isEmpty();
    assertThat(secondaries(start, done("disk:1", "promote", 1))).isEmpty();
    set(new OperatorOverride.ClusterMaintenance(Optional.empty()));
    assertThat(secondaries(start)).isEmpty();
  }

  @Test
  void thePrimaryContinuesOnlyAfterTheMarkIsCommitted() {
    leave(Optional.of(List.of(DISK)));
    var mark = (CallResult.ToCommit) ask(Optional.empty());
    Optional<Long> epoch = Optional.of(answer(mark).epoch());
    assertThat(answer(ask(epoch)).word()).isEqualTo(Word.WAIT);
    mark.entries().forEach(this::commit);
    assertThat(answer(ask(epoch)).word()).isEqualTo(Word.OUTDATED);
    assertThat(record.override("fence/bob")).isEmpty();
  }

  @Test
  void aReplicaWithoutARecordedRoleMayBePromoted() {
    leave(Optional.empty());
    assertRefused();
  }

  /** An administrator may have promoted bob's replica after alice's was demoted. */
  @Test
  void aSecondaryIsNotPromotedWithoutItsPeer() {
    leave(Optional.of(List.of(DISK)));
    reports(ALICE, ok("disk:0", "start"));
    assertRefused();
  }
}
