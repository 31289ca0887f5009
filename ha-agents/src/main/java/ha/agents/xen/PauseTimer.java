package ha.agents.xen;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.host.xen.XenDriver;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Measures how long a migration pauses a guest, from the changes of its XenStore control key. The
 * watch fires when it is set up, at the request to suspend, at the guest's acknowledgment, and when
 * {@code xl} removes the domain because it runs on the target.
 */
final class PauseTimer {
  private int events;
  private Optional<MonoTime> suspended = Optional.empty();
  private Optional<Duration> pause = Optional.empty();

  static Command watch(int domain) {
    return Command.of(XenDriver.XL.controlEvents(domain), Tools.environment());
  }

  synchronized void onEvent(MonoTime at) {
    events++;
    if (events == 2) {
      suspended = Optional.of(at);
    } else if (events >= 4) {
      pause = suspended.map(at::since);
    }
  }

  /** An upper bound. Empty for an HVM guest without Xen drivers, which gets no request. */
  synchronized Optional<Duration> pause() {
    return pause;
  }
}
