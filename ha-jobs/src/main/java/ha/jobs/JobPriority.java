package ha.jobs;

/**
 * The order in which waiting jobs get their locks, the most urgent first. Failovers and
 * resynchronizations are not jobs, and wait for none that only reads their volume.
 */
public enum JobPriority {
  /**
   * A change or a restore. It cancels the automatic jobs of a lower priority that are in its way.
   */
  REQUEST,
  BACKUP,
  /** A verification, a restore test or a prune. */
  MAINTENANCE
}
