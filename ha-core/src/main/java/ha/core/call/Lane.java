package ha.core.call;

/**
 * The worker threads outside the core. Each lane has its own, so slow work never delays urgent
 * work.
 */
public enum Lane {
  /** Scheduler runs, which the recovery of failed resources waits for. */
  PLAN,
  /** Calls from programs that block disk writes until they get a reply. */
  URGENT,
  /** Ordinary queries and requests. */
  SHORT,
  /** Configuration changes, kept separate so that simulations cannot starve them. */
  DEFINITIONS,
  /** Simulations and previews. */
  LONG
}
