package ha.fencing;

/**
 * How far a fence is, and where it goes on.
 *
 * <pre>
 * stage          meanwhile                         until                          then
 * BEHIND         an earlier fence of the node      that is over                   DELAYED; mode ON: SWITCHING_ON;
 *                                                                                 without a device: OVER
 * DELAYED        power is read                     sustained off                  SWITCHING_OFF
 *                                                  the delay or pause is over     SWITCHING_OFF
 *                                                  stopped, deadline              LATE
 * SWITCHING_OFF  level after level is ordered off  off, by the one device         SWITCHING_ON, OVER
 *                                                  off, by each of several        VERIFYING
 *                                                  the last level has failed      DELAYED
 *                                                  stopped, deadline, too often   LATE
 * VERIFYING      power is read again               all off at one time            SWITCHING_ON, OVER
 *                                                  not all                        SWITCHING_OFF
 * LATE           power is read: an order may yet   sustained off                  SWITCHING_ON, OVER
 *                be carried out                    wanted, and not too often      DELAYED
 *                                                  no order is open               OVER; withdrawn: SWITCHING_ON
 * SWITCHING_ON   the node is ordered on            on, the deadline, overruled    OVER
 * </pre>
 *
 * <p>Where a later life of the node was heard meanwhile, off leads to VERIFYING first: if it is off
 * still, that life has ended, too; if not, only the earlier one has.
 *
 * <p>Stopped is a fence that all have withdrawn from, or that is overruled: another request took
 * its place, or it was broken off. Off leads to SWITCHING_ON for mode REBOOT, and where nobody
 * wants the node off any more.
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
