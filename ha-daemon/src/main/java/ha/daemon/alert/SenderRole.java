package ha.daemon.alert;

import ha.model.MonoTime;
import java.time.Duration;

/**
 * Whether this node sends for the cluster: the leader does; where nobody leads for a while, the
 * first of those that hear each other. Thread-safe.
 */
final class SenderRole {
  /** Longer than it takes to find another leader, or to be fenced by those who have one. */
  static final Duration WITHOUT_LEADER = Duration.ofSeconds(10);

  /** So often whoever sends is heard of at least. */
  static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

  private MonoTime led;
  private MonoTime heard;

  SenderRole(MonoTime now) {
    led = now;
    heard = now;
  }

  /** Another node that sends has called. */
  synchronized void heard(MonoTime now) {
    heard = now;
  }

  /** Whether it is this node's turn, or will be unless a leader is found. */
  synchronized boolean watches(AlertView view) {
    if (view.leader().isPresent()) {
      led = view.now();
      return view.leads();
    }
    return view.first() || !view.now().before(heard.max(led).plus(SIGN_OF_LIFE.multipliedBy(3)));
  }

  synchronized boolean sends(AlertView view) {
    return watches(view) && (view.leads() || !view.now().before(led.plus(WITHOUT_LEADER)));
  }
}
