package ha.fencing;

/**
 * Receives the progress of a fence on the fencer's thread. Implementations must not block or throw,
 * and should only queue an event for the controller.
 */
public interface FenceProgress {
  /**
   * The node is confirmed off, so recovery may start. Called at most once, and only for modes OFF
   * and REBOOT. The power-on may still be in progress.
   */
  void offConfirmed(FenceOutcome soFar);

  /** The fence has finished. Called exactly once, as the last callback. */
  void finished(FenceOutcome outcome);
}
