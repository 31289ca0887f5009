package ha.fencing;

import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;

/** Evaluates and schedules the power readings between the power-off attempts of a fence. */
final class PowerPolling {
  private final FencerSettings settings;
  private final OffReadings readings = new OffReadings();
  private boolean hasRead;
  private boolean off;

  PowerPolling(FencerSettings settings) {
    this.settings = settings;
  }

  /** Records the devices' results, and returns the time until the next reading. */
  Duration add(FenceCalls calls, List<FenceDevice> devices, MonoTime now) {
    hasRead = true;
    readings.add(calls.areOff(devices), now);
    off = readings.areSustained(settings.sustained(), devices);
    // Repeated logins with a wrong password could lock the account.
    return calls.any(Cause::lasting) ? settings.lastingBackOff() : settings.watchInterval();
  }

  /** Whether the power has stayed off. A power-off is then harmless and skips delays and limits. */
  boolean isSustainedOff() {
    return off;
  }

  /** Whether the node may yet turn out to be off. */
  boolean isUndecided() {
    return !hasRead || readings.haveStarted();
  }

  void clear() {
    readings.clear();
    off = false;
  }
}
