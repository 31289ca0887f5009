package ha.model;

/** The role of a resource instance on a node, from least to most active. */
public enum Role {
  STOPPED,
  STARTED,
  UNPROMOTED,
  PROMOTED;

  public boolean isActive() {
    return this != STOPPED;
  }

  /** Whether only instances of promotable clones have this role. */
  public boolean ofPromotable() {
    return this == UNPROMOTED || this == PROMOTED;
  }
}
