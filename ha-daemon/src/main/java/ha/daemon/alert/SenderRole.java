package ha.daemon.alert;

import ha.model.MonoTime;
import java.time.Duration;

/**
 * Decides whether this node sends alerts for the cluster. Normally the leader does. After a period
 * without a leader, the first reachable node by name does. Thread-safe.
 */
final class SenderRole {
  /** Longer than it takes to elect a leader, or to be fenced by a partition that has one. */
  static final Duration WITHOUT_LEADER = Duration.ofSeconds(10);

  /** The maximum interval between calls from the sending node. */
  static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(30);

  private MonoTime led;
  private MonoTime heard;

  SenderRole(MonoTime now) {
    led = now;
    heard = now;
  }

  /** Records a call from another sending node. */
  synchronized void heard(MonoTime now) {
    heard = now;
  }

  /** Whether this node is the sender, or will be unless a leader is elected. */
  synchronized boolean watches(AlertView view) {
    if (view.leader().isPresent()) {
      led = view.now();
      return view.leads();
    }
    return view.first()
        || !view.now().before(heard.max(led).plus(KEEPALIVE_INTERVAL.multipliedBy(3)));
  }

  synchronized boolean sends(AlertView view) {
    return watches(view) && (view.leads() || !view.now().before(led.plus(WITHOUT_LEADER)));
  }
}
