package ha.membership.agreement;

import ha.membership.ledger.Electorate;
import ha.membership.ledger.LastMan;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.Position;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state of a node's {@link Agreement}, for the status and the controller.
 *
 * @param term the latest promised term
 * @param members the members of the open term; empty if no term is open
 * @param mayAct whether the node could act at the last step
 * @param build this daemon's version and the cluster's format
 * @param waitsFor why the node may not act, for logging; empty if it may
 * @param waitReason the typed form of {@code waitsFor}
 * @param tieBreakerSuspended whether the latest log entries suspend the witness or fence disk
 * @param last the position of the last log entry, committed or not
 * @param entriesSinceSnapshot how many committed entries a snapshot would replace
 * @param diskTrouble why the disk cannot be written; empty if it can
 */
public record AgreementView(
    NodeName self,
    Incarnation incarnation,
    Build build,
    PeerMessage.Role role,
    Term term,
    Optional<NodeName> leader,
    SortedMap<NodeName, Incarnation> members,
    boolean mayAct,
    MonoTime leaseUntil,
    String waitsFor,
    Optional<WaitReason> waitReason,
    List<PeerView> peers,
    Electorate electorate,
    boolean tieBreakerSuspended,
    Position last,
    long commit,
    long entriesSinceSnapshot,
    Optional<LastMan> lastMan,
    Optional<String> diskTrouble) {
  public AgreementView {
    peers = List.copyOf(peers);
  }

  /**
   * This node's view of a peer.
   *
   * @param heard whether the peer's heartbeats arrive
   * @param bothWays whether the peer also receives this node's heartbeats
   * @param incompatibility why the two daemons are incompatible; empty if they are compatible
   */
  public record PeerView(
      NodeName node,
      Incarnation incarnation,
      boolean heard,
      boolean bothWays,
      PeerMessage.Role role,
      Build build,
      Optional<String> incompatibility,
      boolean slowWitness) {
    static PeerView of(NodeName node, AgreementState state) {
      FailureDetector.Peer peer = state.detector.of(node);
      boolean heard = state.detector.isHeard(node);
      boolean slow = state.slowWitnesses.contains(node) || state.detector.hasBadDisk(node);
      return new PeerView(
          node,
          peer.incarnation,
          heard,
          state.detector.alive(node),
          peer.beat == null ? PeerMessage.Role.FREE : peer.beat.role(),
          state.formats.of(node),
          heard ? state.formats.incompatibility(node) : Optional.empty(),
          slow && state.electorate().isWitness(node));
    }
  }
}
