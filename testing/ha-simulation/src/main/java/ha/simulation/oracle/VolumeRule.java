package ha.simulation.oracle;

import ha.model.plan.PlannedAction;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import java.util.BitSet;
import java.util.Set;

/** Rules S15 and S7 for a volume: its user sees every write, and stops before the volume does. */
public record VolumeRule(RunVerdict verdict, String user)
    implements SimulatedVolume.VolumeObserver {
  @Override
  public void read(ReplicaServer server, BitSet content, int acknowledged) {
    int missing = content.nextClearBit(1);
    if (missing <= acknowledged) {
      verdict.report(
          "S15",
          "%s runs on %s without write %d of %d".formatted(user, server, missing, acknowledged));
    }
  }

  @Override
  public void operationBegins(ReplicaServer server, PlannedAction.Operation action) {
    if (Set.of("demote", "stop").contains(action.operation()) && server.isOpen()) {
      verdict.report(
          "S7",
          "%s of %s begins on %s while %s runs there"
              .formatted(action.operation(), action.resource(), server, user));
    }
  }
}
