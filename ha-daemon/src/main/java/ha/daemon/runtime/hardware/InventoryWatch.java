package ha.daemon.runtime.hardware;

import ha.agents.command.MonoClock;
import ha.daemon.api.status.HardwareReadings;
import ha.daemon.core.NodeCore;
import ha.daemon.runtime.loop.Loop;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;

/** Records new hardware parts on the leader. It parses the reports outside the main loop. */
final class InventoryWatch {
  private static final Duration MIN_PAUSE = Duration.ofMillis(500);

  private final Loop loop;
  private MonoTime due = MonoClock.SYSTEM.now();

  InventoryWatch(Loop loop) {
    this.loop = loop;
  }

  /** Checks several times in each interval, so that no report is replaced before it was seen. */
  void tick(NodeCore core, Duration interval, MonoTime now) {
    if (now.before(due) || !core.controller().isLeading()) {
      return;
    }
    due = now.plus(Durations.max(MIN_PAUSE, interval.dividedBy(4)));
    HardwareReadings readings = new HardwareReadings(core.situation());
    Thread.startVirtualThread(() -> readings.inventoryUpdates().forEach(loop::post));
  }
}
