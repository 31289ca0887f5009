package ha.policy.facts;

/** The reaction to a failed operation, in order of increasing severity. */
public enum OnFail {
  IGNORE,
  /** After a failed outgoing migration, leave the resource running instead of restarting it. */
  STAY,
  DEMOTE,
  RESTART,
  /** Fence the remote node, then restart the connection. */
  RESET_REMOTE,
  RESTART_CONTAINER,
  MIGRATE,
  BLOCK,
  STOP,
  STANDBY,
  FENCE;

  /** The more severe of two. */
  public OnFail or(OnFail other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
