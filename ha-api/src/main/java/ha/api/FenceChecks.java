package ha.api;

import ha.api.NodeStatus.CheckState;
import ha.model.DeviceId;
import ha.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The results of checking each fence device of a node from each other member.
 *
 * @param warnings problems of devices that work, but not safely with the current configuration
 */
public record FenceChecks(NodeName node, List<Check> checks, List<StatusProblem> warnings) {
  public FenceChecks {
    checks = List.copyOf(checks);
    warnings = List.copyOf(warnings);
  }

  /**
   * The check of one device by one member.
   *
   * @param level the fencing level, starting at 1
   * @param agent the device's agent
   * @param by the member that ran the check
   * @param at the time of the last check (UTC)
   * @param detail describes the result; contains no secret
   */
  public record Check(
      int level,
      DeviceId device,
      String agent,
      NodeName by,
      CheckState state,
      Optional<Instant> at,
      String detail,
      Optional<FenceIdentity> identity) {
    /** How well the device is known to belong to the node. */
    public FenceIdentity.Proof proof() {
      return identity.orElse(FenceIdentity.UNPROVEN).proof();
    }
  }

  /** The members that could not fence the node, because no level has only working devices. */
  public List<NodeName> unableToFence() {
    TreeMap<NodeName, TreeMap<Integer, Boolean>> levels = new TreeMap<>();
    for (Check check : checks) {
      levels
          .computeIfAbsent(check.by(), by -> new TreeMap<>())
          .merge(check.level(), check.state() == CheckState.OK, Boolean::logicalAnd);
    }
    TreeSet<NodeName> found = new TreeSet<>();
    levels.forEach((by, works) -> {
      if (!works.containsValue(true)) {
        found.add(by);
      }
    });
    return List.copyOf(found);
  }
}
