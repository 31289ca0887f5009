package ha.core.controller.state;

/** Whether resources may be active on a node, as far as its daemon knows. */
public enum NodeActivity {
  /** Every resource was probed, and none runs here. */
  NOTHING,
  /** A resource runs here, or an operation is changing one. */
  SOMETHING,
  /**
   * A resource may run here although no result shows it: a live migration is expected, or a
   * resource that may have been active has not been probed since its history was dropped.
   */
  UNVERIFIED,
  /** Some resources have not been probed in this incarnation. */
  UNKNOWN;

  /**
   * Whether the node must be reset before others take over its resources.
   *
   * @param restarted an earlier daemon ran since the last boot and may have started resources
   */
  public boolean mayHold(boolean restarted) {
    return switch (this) {
      case SOMETHING, UNVERIFIED -> true;
      case UNKNOWN -> restarted;
      case NOTHING -> false;
    };
  }
}
