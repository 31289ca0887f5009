package ha.model.snapshot;

import java.time.Duration;

/** A reason why failures ban a resource from a node although its options alone would not. */
public enum FailureBan {
  /** It keeps failing shortly after its start and has no {@code migration-threshold}. */
  CRASH_LOOP,
  /** The failure requires fencing the node's current incarnation. Only a cleanup lifts the ban. */
  FENCE_PENDING,
  /** The same after that incarnation has ended. The resource gets the node fenced no more. */
  FENCED;

  /** Failures in quick succession that make a crash loop. */
  public static final int CRASH_LOOP_FAILURES = 3;

  /** A resource that runs this long, plus its monitor interval, is not in a crash loop. */
  public static final Duration STABLE_AFTER = Duration.ofMinutes(5);
}
