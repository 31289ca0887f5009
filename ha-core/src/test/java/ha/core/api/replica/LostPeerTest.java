package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.core.api.FencePeerScene;
import ha.core.api.whatif.PredictedFreezes;
import ha.core.api.whatif.SurvivingNodes;
import ha.core.call.CallResult;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Alice has the Primary and a majority. Bob is lost, and not fenced yet. */
final class LostPeerTest extends FencePeerScene {
  private static final ResourceId DISK = new ResourceId("disk");
  private static final Incarnation FIRST = new Incarnation(1);
  private static final LedgerEntry.NodeLost LOSS = new LedgerEntry.NodeLost(AT, BOB, FIRST, "");

  LostPeerTest() {
    super("drbd", "disk: {agent: drbd, with: {resource: r0}, promotable: true}");
    beginTerm(FIRST);
    reports(ALICE, done("disk:0", "start", 0), done("disk:0", "promote", 0));
  }

  @Test
  void thePrimaryResumesOnlyAfterTheMarkIsCommitted() {
    commit(LOSS.withSecondaries(List.of(DISK)));
    var mark = (CallResult.ToCommit) ask(Optional.empty());
    assertThat(answer(ask(Optional.of(answer(mark).epoch()))).word()).isEqualTo(Word.WAIT);
    assertThat(wordAfterMark()).isEqualTo(Word.OUTDATED);
  }

  @Test
  void aReplicaThatWasNoCertainSecondaryMustBeFenced() {
    commit(LOSS.withSecondaries(List.of(new ResourceId("other"))));
    assertThat(wordAfterMark()).isEqualTo(Word.WAIT);
  }

  @Test
  void aPromotionWaitsForTheFence() {
    commit(LOSS.withSecondaries(List.of(DISK)));
    reports(ALICE, done("disk:0", "start", 0));
    assertThat(wordAfterMark()).isEqualTo(Word.WAIT);
  }

  @Test
  void theRolesAreUnknownInMaintenanceMode() {
    commit(LOSS.withSecondaries(List.of(DISK)));
    var maintenance = new OperatorOverride.ClusterMaintenance(Optional.empty());
    commit(new LedgerEntry.OverrideSet(AT, maintenance, "root@alice", ""));
    assertThat(wordAfterMark()).isEqualTo(Word.WAIT);
  }

  @Test
  void theRecordAppliesToOneIncarnation() {
    beginTerm(new Incarnation(2));
    commit(LOSS.withSecondaries(List.of(DISK)));
    assertThat(wordAfterMark()).isEqualTo(Word.WAIT);
    commit(new LedgerEntry.NodeLost(AT, BOB, new Incarnation(2), ""));
    assertThat(wordAfterMark()).isEqualTo(Word.WAIT);
  }

  @Test
  void aMajorityPredictsNoFreezeUnlessBothReplicasArePromoted() {
    role(ALICE, "Primary");
    role(BOB, "Secondary");
    assertThat(frozenWithoutFence(true)).containsExactly(DISK);
    assertThat(frozenWithoutFence(false)).isEmpty();
    role(BOB, "Primary");
    assertThat(frozenWithoutFence(false)).containsExactly(DISK);
  }

  private Set<ResourceId> frozenWithoutFence(boolean ofTwo) {
    var survivors =
        new SurvivingNodes(
            new TreeSet<>(Set.of(BOB)),
            new TreeMap<>(Map.of(BOB, "bob cannot be fenced")),
            Optional.empty(),
            ofTwo);
    return PredictedFreezes.after(survivors, situation(AT), definitions()).keySet();
  }

  private void role(NodeName node, String role) {
    String words = "role=" + role + " disk=UpToDate peer=peer,Connected,Secondary,UpToDate";
    commit(new LedgerEntry.AttributeChanged(AT, node, "drbd-disk", Optional.of(words), "agent"));
  }

  private void beginTerm(Incarnation ofBob) {
    var members = new TreeMap<>(Map.of(ALICE, FIRST, BOB, ofBob));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, members));
  }

  private Word wordAfterMark() {
    var mark = (CallResult.ToCommit) ask(Optional.empty());
    mark.entries().forEach(this::commit);
    return answer(ask(Optional.of(answer(mark).epoch()))).word();
  }

  private CallResult ask(Optional<Long> epoch) {
    return ask(ALICE, new FencePeerRequest(Optional.of("r0"), BOB, epoch, Optional.empty()), AT);
  }
}
