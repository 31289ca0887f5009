package ha.core.identity;

import ha.fencing.FenceTopology;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import java.util.List;
import java.util.Optional;

/**
 * A requested real test of a node's fencing.
 *
 * @param levels all fencing levels of the node
 * @param level the one under test, from 1; absent if any level may be used
 */
public record RequestedFenceTest(
    Definitions definitions, List<List<DeviceId>> levels, Optional<Integer> level) {
  /** The pending test of this incarnation. */
  public static Optional<RequestedFenceTest> of(
      ClusterRecord record, Definitions definitions, NodeName node, Incarnation incarnation) {
    return record
        .fenceRequest(node, incarnation)
        .filter(ClusterRecord.OverrideFact::requestsFenceTest)
        .map(fact -> {
          List<List<DeviceId>> levels = FenceTopology.levels(definitions, node);
          Optional<Integer> level = ((OperatorOverride.FenceWanted) fact.override()).level();
          return new RequestedFenceTest(
              definitions, levels, level.filter(one -> one >= 1 && one <= levels.size()));
        });
  }

  /** True if nothing but the node's watchdog will end the incarnation. */
  public boolean usesWatchdog() {
    return level
        .map(one -> resetsOnly(definitions, List.of(levels.get(one - 1))))
        .orElseGet(() -> resetsOnly(definitions, levels));
  }

  /** True if there are levels, and all their devices rely on the node's watchdog. */
  public static boolean resetsOnly(Definitions definitions, List<List<DeviceId>> levels) {
    return !levels.isEmpty()
        && levels.stream()
            .flatMap(List::stream)
            .map(id -> definitions.fenceDevices().get(id))
            .allMatch(device -> device != null && device.has(DeviceTrait.SELF_FENCING));
  }

  /** The levels that the test must not use. A power-off would look like a working watchdog. */
  public List<List<DeviceId>> skippedLevels() {
    return level
        .map(one ->
            (usesWatchdog() ? levels : levels.subList(0, one))
                .stream().filter(other -> !other.equals(levels.get(one - 1))).toList())
        .orElse(List.of());
  }
}
