package ha.simulation.world;

/** Deliberate defects in a daemon's I/O adapters, to test that the simulation detects them. */
public enum Weakness {
  /** The executor does not ask whether the node may act. */
  EXECUTOR_ASKS_NOBODY,
  /** The executor runs commands from an older term. */
  EXECUTOR_IGNORES_TERM,
  /** Queued operations are neither dropped when the lease ends nor checked before they start. */
  QUEUE_SURVIVES,
  /** A fence counts as done when it was ordered. */
  FENCE_IS_NOT_WAITED_FOR,
  /** A fence counts as done when the device accepted the command. */
  FENCE_TRUSTS_COMMAND,
  /** One reading of off confirms a fence, even before a power-off was sent. */
  FENCE_TRUSTS_ONE_READING,
  /** An unresponsive device is treated as proof that its node is off. */
  FENCE_TRUSTS_SILENCE,
  /** A fence reuses the power reading of an earlier fence. */
  FENCE_REMEMBERS_OFF,
  /** A failed stop is reported as success. */
  STOP_FAILURE_IS_OK,
  /** An inconclusive monitor reports "not running". */
  UNKNOWN_IS_NOT_RUNNING,
  /** A node counts no vote but its own. */
  COUNTS_ONLY_ITSELF,
  /** A member's promise omits its log position. */
  PROMISE_HIDES_LEDGER,
  /** After a split, both nodes fence immediately. */
  NO_FENCE_DELAY,
  /** The default fence delay is too short for real BMCs. */
  SHORT_FENCE_DELAY,
  /** A member's promise contains an outdated report from just after its start. */
  REPORT_IS_STALE,
  /** A write is called durable before it is. */
  DISK_ANSWERS_EARLY,
  /** A restarted daemon reuses its previous incarnation number. */
  LIFE_IS_REUSED,
  /** The monotonic clock stands still while the machine is paused. */
  CLOCK_SLEEPS,
  /** An operation that timed out is reported as not begun. */
  TIMEOUT_IS_CANCELLED,
  /** A fence that was called off counts as done. */
  CANCEL_FENCE_CONFIRMS,
  /** The watchdog is fed although a migrating or forgotten resource may be on the node. */
  WATCHDOG_IGNORES_ARRIVALS,
  /** A resource is renamed without regard to the copy that runs under its old name. */
  APPLY_IGNORES_RENAME,
  /** A new daemon does not know which operations the death of the last one interrupted. */
  FORGET_INTERRUPTED,
  /** The planner does not know that a resource has already caused a fence of a node. */
  FORGET_CAUSED_FENCES,
  /** The survivor of two nodes reboots a peer that is to stay off. */
  PEER_FENCE_REBOOTS,
  /** Only a lost connection marks a replica as outdated; a failed disk does not. */
  FAILED_DISK_IS_NOT_MARKED,
  /** A mark is lifted on the marked node's report alone, and the Primary does not restore it. */
  ONE_SIDE_LIFTS_MARK,
  /** A node takes over after the takeover window, although its peer may have written alone. */
  TAKEOVER_NEVER_EXPIRES,
  /** The planner does not know the dependencies of removed resources. */
  REMOVAL_FORGETS_ORDER,
  /** A timeout of a recurring monitor counts as a failure, also for a VM or its volume. */
  SLOW_MONITOR_FAILS;

  /** Whether only a run with several VMs can reveal it. */
  public boolean needsVms() {
    return compareTo(SLOW_MONITOR_FAILS) >= 0;
  }

  /** Whether only a run with a volume can reveal it. */
  public boolean needsVolume() {
    return compareTo(FAILED_DISK_IS_NOT_MARKED) >= 0;
  }
}
