package ha.simulation.world;

import ha.membership.agreement.TakeoverPolicy;
import ha.membership.ledger.LogEntry;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.PairTopology.Fallback;
import ha.model.ledger.Position;
import java.util.List;
import java.util.Optional;

/** Implements {@link Weakness#TAKEOVER_NEVER_EXPIRES}. */
record EndlessTakeover(TakeoverPolicy sound) implements TakeoverPolicy {
  @Override
  public Optional<SoleWrites> own(List<LogEntry> pending, Fallback tolerated) {
    return sound.own(pending, tolerated);
  }

  @Override
  public Optional<SoleWrites> ofPeer(NodeName peer, List<LogEntry> pending, Fallback tolerated) {
    return Optional.empty();
  }

  @Override
  public List<List<ResourceId>> secondaries(
      NodeName node, Position committed, List<LogEntry> pending) {
    return sound.secondaries(node, committed, pending);
  }

  @Override
  public List<ResourceId> withoutPeer(List<ResourceId> volumes) {
    return sound.withoutPeer(volumes);
  }

  @Override
  public List<ResourceId> disconnectedPrimaries() {
    return sound.disconnectedPrimaries();
  }
}
