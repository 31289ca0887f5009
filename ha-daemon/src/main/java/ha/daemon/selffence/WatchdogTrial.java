package ha.daemon.selffence;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import java.util.Optional;

/**
 * A daemon's durable note that it expects its watchdog to reset the host.
 *
 * @param boot the kernel's boot ID at that time
 * @param test whether a fence test was the reason
 */
public record WatchdogTrial(
    String driver, String boot, Incarnation incarnation, boolean test, TrialState state) {
  /** What has happened since. */
  public enum TrialState {
    /** Nothing, so another boot ID proves the reset. */
    WAITING,
    /** The daemon has ended without a reset, possibly before the timeout. */
    INTERRUPTED,
    /** The daemon has outlived the timeout. */
    OUTLIVED
  }

  WatchdogTrial with(TrialState next) {
    return new WatchdogTrial(driver, boot, incarnation, test, next);
  }

  /** For the next daemon: whether the watchdog works. Empty if the trial shows nothing. */
  Optional<Boolean> outcome(ClusterRecord record, NodeName self) {
    return switch (state) {
      case WAITING -> Optional.of(true);
      case OUTLIVED -> Optional.of(false);
      case INTERRUPTED -> Optional.of(false).filter(_ -> test && wasConfirmed(record, self));
    };
  }

  private boolean wasConfirmed(ClusterRecord record, NodeName self) {
    return record.fences().stream()
        .anyMatch(fence ->
            fence.node().equals(self)
                && fence.incarnation().equals(incarnation)
                && fence.state() == ClusterRecord.FenceFact.State.CONFIRMED
                && !fence.isConfirmedByPerson());
  }
}
