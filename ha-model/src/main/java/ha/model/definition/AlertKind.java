package ha.model.definition;

/** The alert categories that a recipient can subscribe to. */
public enum AlertKind {
  /** A problem that the status shows as an error. */
  ERROR,
  /** A problem that the status shows as a warning. */
  WARNING,
  /** A node is lost, has left, or is a member. */
  NODE,
  /** A node is known to be off, or could not be fenced. */
  FENCING,
  /** An operation failed and increased the fail count. */
  FAILURE,
  /** An operation succeeded or failed. */
  RESOURCE,
  /** An agent changed an attribute of a node. */
  ATTRIBUTE
}
