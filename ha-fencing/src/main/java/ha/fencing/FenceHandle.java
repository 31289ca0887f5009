package ha.fencing;

import ha.model.Incarnation;

/** A request that was handed to the fencer. Thread-safe. */
public interface FenceHandle {
  /**
   * Withdraws the request, without affecting requests merged with it. If no power-off has been
   * sent, returns true, and {@code finished} promptly reports {@link
   * FenceOutcome.Ending#CANCELLED}. Otherwise the command completes without being repeated, and the
   * node is powered on again.
   *
   * @param back the incarnation with which the node has returned; later readings of off apply to it
   *     too
   */
  boolean cancel(Incarnation back);

  /**
   * Aborts the fence for all merged requests, because the node was confirmed off by other means.
   * {@code finished} reports {@link FenceOutcome.Ending#BROKEN_OFF}. Running device calls are
   * abandoned: their results are ignored, and their effect is unknown. Does nothing if the fence
   * has finished.
   *
   * @param why the reason, for messages
   */
  void abort(String why);
}
