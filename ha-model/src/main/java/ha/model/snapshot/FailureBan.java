package ha.model.snapshot;

import java.time.Duration;

/** A reason why failures ban a resource from a node although its options alone would not. */
public enum FailureBan {
  /** It keeps failing shortly after its start and has no {@code migration-threshold}. */
  CRASH_LOOP,
  /** The failure requires fencing the node's current incarnation. Only a cleanup lifts the ban. */
  FENCE_PENDING,
  /** That incarnation has ended. The ban remains, but the failure causes no further fencing. */
  FENCED;

  /** Failures in quick succession that make a crash loop. */
  public static final int CRASH_LOOP_FAILURES = 3;

  /** A resource that runs this long, plus its monitor interval, is not in a crash loop. */
  public static final Duration STABLE_AFTER = Duration.ofMinutes(5);
}
