package ha.membership.agreement;

import ha.membership.ledger.LogEntry;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.PairTopology.Fallback;
import ha.model.ledger.Position;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Supplies the facts about volumes that the membership protocol needs. Called during a step. */
public interface TakeoverPolicy {
  /**
   * The volumes that one node may write alone.
   *
   * @param window how long the other node may take them over
   */
  record SoleWrites(Duration window, List<ResourceId> volumes) {
    public SoleWrites {
      volumes = List.copyOf(volumes);
    }
  }

  /** This node's volumes and the longest window, whichever pending entries are committed. */
  Optional<SoleWrites> own(List<LogEntry> pending, Fallback tolerated);

  /** The peer's volumes and the shortest window, if any of the pending entries are committed. */
  Optional<SoleWrites> ofPeer(NodeName peer, List<LogEntry> pending, Fallback tolerated);

  /**
   * The volumes whose Primary may continue without the node's Secondary, in the state at {@code
   * committed} and after each pending entry. A state that is not available has none.
   */
  List<List<ResourceId>> secondaries(NodeName node, Position committed, List<LogEntry> pending);

  /** Selects the up-to-date local Primaries that have lost their peer. */
  List<ResourceId> withoutPeer(List<ResourceId> volumes);

  /** The up-to-date local Primaries that do not reconnect before their peer has rejoined. */
  List<ResourceId> disconnectedPrimaries();
}
