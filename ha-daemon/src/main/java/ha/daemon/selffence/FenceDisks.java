package ha.daemon.selffence;

import ha.fencing.FenceTopology;
import ha.fencing.disk.DiskDeviceFactory;
import ha.fencing.disk.DiskSlotPoller;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The fence disks that this node watches. Thread-safe. */
public final class FenceDisks {
  private final NodeName self;
  private final Incarnation first;
  private final TreeMap<Path, DiskSlotPoller> watches = new TreeMap<>();

  /**
   * @param first the incarnation that this daemon started with
   */
  public FenceDisks(NodeName self, Incarnation first) {
    this.self = self;
    this.first = first;
  }

  /** Watches the disks by which this node is fenced, and no others. */
  public synchronized void use(Definitions definitions) {
    TreeSet<Path> wanted = new TreeSet<>();
    FenceTopology.levels(definitions, self).stream()
        .flatMap(List::stream)
        .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
        .filter(device -> device.has(DeviceTrait.MESSAGE_DISK))
        .flatMap(device -> DiskDeviceFactory.path(device).stream())
        .forEach(wanted::add);
    watches
        .entrySet()
        .removeIf(e -> {
          boolean gone = !wanted.contains(e.getKey());
          if (gone) {
            // Withdrawing the promise writes to the disk, so do it in the background.
            Thread.ofVirtual().start(e.getValue()::close);
          }
          return gone;
        });
    wanted.forEach(path -> watches.computeIfAbsent(path, p -> new DiskSlotPoller(p, self, first)));
  }

  /** Whether all disks are readable, so that no fence message can be missed. */
  public synchronized boolean readable() {
    return watches.values().stream().allMatch(DiskSlotPoller::readable);
  }

  /** The reason, if any disk has a reset message for this node. */
  public synchronized Optional<String> message() {
    return watches.values().stream().flatMap(w -> w.resetMessage().stream()).findFirst();
  }

  /** Promises that this incarnation resets within the watchdog timeout after a fence message. */
  public synchronized void promise(Incarnation incarnation, Duration watchdog) {
    watches.values().forEach(w -> w.promise(incarnation, watchdog));
  }

  /**
   * Stops watching at shutdown.
   *
   * @param takeBack withdraw the promise, because no node relies on a reset of this one any longer
   */
  public synchronized void leave(boolean takeBack) {
    for (Map.Entry<Path, DiskSlotPoller> each : watches.entrySet()) {
      if (takeBack) {
        each.getValue().close();
      } else {
        each.getValue().abandon();
      }
    }
    watches.clear();
  }
}
