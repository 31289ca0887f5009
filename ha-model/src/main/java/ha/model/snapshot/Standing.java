package ha.model.snapshot;

/** A node's membership state. A node is never treated as off without confirmation. */
public enum Standing {
  /** Online. */
  MEMBER,
  /** Reachable, but not a member yet. No resources are placed there. */
  JOINING,
  /** Online and shutting down. Its resources must move or stop. */
  LEAVING,
  /** Shut down cleanly. */
  LEFT,
  /** Unreachable without a clean shutdown. Its resources may still run. */
  LOST,
  /** Confirmed off, nothing runs there. */
  FENCED,
  /** Has never joined the cluster. */
  UNSEEN
}
