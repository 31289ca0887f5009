package ha.fencing;

/**
 * How far a fence is, and where it goes on.
 *
 * <pre>
 * stage          meanwhile                         until                          then
 * BEHIND         an earlier fence of the node      that is over                   DELAYED; mode ON: SWITCHING_ON;
 *                                                                                 without a device: OVER
 * DELAYED        power is read                     off                            SWITCHING_ON, OVER
 *                                                  the delay is over              SWITCHING_OFF
 *                                                  stopped                        OVER
 * SWITCHING_OFF  level after level is ordered off, off, by the one device         SWITCHING_ON, OVER
 *                with a pause after the last       off, by each of several        VERIFYING
 *                                                  stopped, deadline, too often   LATE
 * VERIFYING      power is read once more           all off at one time            SWITCHING_ON, OVER
 *                                                  not all                        SWITCHING_OFF
 * LATE           power is read: an order may yet   off                            SWITCHING_ON, OVER
 *                be carried out                    wanted, and not too often      SWITCHING_OFF, in its turn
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
