package ha.fencing;

/**
 * The stages of a fence and their transitions.
 *
 * <pre>
 * stage          activity                  ends when                      next stage
 * BEHIND         waits for an earlier      that fence ends                DELAYED
 *                fence of the node           in mode ON                   SWITCHING_ON
 *                                            without a device             OVER
 * DELAYED        polls the power           sustained readings of off      SWITCHING_OFF
 *                                          the delay or pause ends        SWITCHING_OFF
 *                                          stopped, or deadline           LATE
 * SWITCHING_OFF  tries each level          a single device reports off    SWITCHING_ON or OVER
 *                                          several devices report off     VERIFYING
 *                                          the last level fails           DELAYED
 *                                          stopped, deadline, rate limit  LATE
 * VERIFYING      reads the power again     all are off at the same time   SWITCHING_ON or OVER
 *                                          not all are off                SWITCHING_OFF
 * LATE           polls the power while a   sustained readings of off      SWITCHING_ON or OVER
 *                power-off may be pending  a retry is wanted and allowed  DELAYED
 *                                          no power-off is pending        OVER
 *                                            after a withdrawal           SWITCHING_ON
 * SWITCHING_ON   powers the node on        on, deadline, or overruled     OVER
 * </pre>
 *
 * <p>If a later incarnation has appeared during the fence, a reading of off leads to VERIFYING
 * first. The later incarnation is confirmed off only if the power is still off then.
 *
 * <p>A fence is overruled if it was replaced or aborted. It is stopped if it is overruled or all of
 * its requests were withdrawn. A confirmed power-off leads to SWITCHING_ON in mode REBOOT, or if
 * all requests were withdrawn because the node returned.
 */
enum FenceStage {
  BEHIND,
  DELAYED,
  SWITCHING_OFF,
  VERIFYING,
  LATE,
  SWITCHING_ON,
  OVER
}
