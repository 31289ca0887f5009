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
 * @param term the newest promised
 * @param members of the open term; empty if none
 * @param mayAct at the moment of the last step
 * @param build this program, in this cluster
 * @param waitsFor why it may not act, for the log; empty if it may
 * @param waitReason the same as data
 * @param last end of the log, {@code commit} the newest committed index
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
    Position last,
    long commit,
    long entriesSinceSnapshot,
    Optional<LastMan> lastMan,
    Optional<String> diskTrouble) {
  public AgreementView {
    peers = List.copyOf(peers);
  }

  /**
   * How this node sees another.
   *
   * @param heard whether beats come from it at all
   * @param bothWays whether it hears this node too
   * @param incompatibility why the daemons there and here cannot work together; empty if they can
   */
  public record PeerView(
      NodeName node,
      Incarnation incarnation,
      boolean heard,
      boolean bothWays,
      PeerMessage.Role role,
      Build build,
      Optional<String> incompatibility) {}
}
