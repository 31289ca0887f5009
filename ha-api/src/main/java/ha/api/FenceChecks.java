package ha.api;

import ha.api.NodeStatus.CheckState;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.DeviceTrait;
import java.time.Instant;
import java.util.Comparator;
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

  /** The checks of one fencing level. */
  public List<Check> ofLevel(int level) {
    return checks.stream().filter(check -> check.level() == level).toList();
  }

  /** True if every member has reached all devices of the level. */
  public boolean isWorking(int level) {
    return !ofLevel(level).isEmpty()
        && ofLevel(level).stream().allMatch(check -> check.state() == CheckState.OK);
  }

  /** True if the level has been seen to fence the node, or needs no such proof. */
  public boolean isProven(int level) {
    return !ofLevel(level).isEmpty()
        && ofLevel(level).stream().allMatch(check -> check.proof().isSufficient());
  }

  /** The working levels that still need a real test. */
  public List<Integer> untestedLevels() {
    return workingLevels().stream().filter(level -> !isProven(level)).toList();
  }

  /** The level that a real test uses: the first untested one, or else the first that works. */
  public Optional<Integer> levelToTest() {
    return untestedLevels().stream().findFirst().or(() -> workingLevels().stream().findFirst());
  }

  private List<Integer> workingLevels() {
    return checks.stream().map(Check::level).distinct().sorted().filter(this::isWorking).toList();
  }

  /** True if the level relies only on the node's own watchdog. */
  public boolean usesWatchdog(int level) {
    return !ofLevel(level).isEmpty()
        && ofLevel(level).stream()
            .allMatch(check -> DeviceTrait.SELF_FENCING.appliesTo(check.agent()));
  }

  /** True if the level's watchdog was tested, and did not reset the node. */
  public boolean hasFailedWatchdog(int level) {
    return usesWatchdog(level) && lastTest(level).isPresent() && !isProven(level);
  }

  /** The result of a test that {@link #hasFailedWatchdog}. */
  public String failedWatchdogText() {
    return "the watchdog of %s did not reset that server, so it confirms no fence; repair or replace it, and then run: hactl fence clear %1$s"
        .formatted(node);
  }

  /** The time of the level's last real test or fence. */
  public Optional<Instant> lastTest(int level) {
    return ofLevel(level).stream()
        .flatMap(check -> check.identity().flatMap(FenceIdentity::measured).stream())
        .max(Comparator.naturalOrder());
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
