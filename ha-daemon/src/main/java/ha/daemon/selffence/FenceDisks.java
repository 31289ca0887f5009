package ha.daemon.selffence;

import ha.agents.filesystem.NfsMount;
import ha.fencing.FenceTopology;
import ha.fencing.disk.DiskDeviceFactory;
import ha.fencing.disk.DiskRuntime;
import ha.fencing.disk.DiskSlotPoller;
import ha.fencing.disk.FenceSignatures;
import ha.model.Incarnation;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.ledger.FenceDiskAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The fence disks that this node watches. Thread-safe. */
public final class FenceDisks {
  private final NodeName self;
  private final Incarnation first;
  private final DiskRuntime runtime;
  private final TreeMap<Path, DiskSlotPoller> watches = new TreeMap<>();

  /**
   * @param first the incarnation that this daemon started with
   */
  public FenceDisks(NodeName self, Incarnation first, FenceSignatures signatures) {
    this.runtime = DiskRuntime.system(signatures);
    this.self = self;
    this.first = first;
  }

  /** Watches the disks by which this node is fenced, and no others. */
  public synchronized void use(Definitions definitions) {
    Map<Path, FenceDeviceDefinition> wanted = new TreeMap<>();
    FenceTopology.levels(definitions, self).stream()
        .flatMap(List::stream)
        .flatMap(id -> Optional.ofNullable(definitions.fenceDevices().get(id)).stream())
        .filter(device -> device.has(DeviceTrait.MESSAGE_DISK))
        .forEach(
            device -> DiskDeviceFactory.path(device).ifPresent(path -> wanted.put(path, device)));
    watches
        .entrySet()
        .removeIf(e -> {
          boolean gone = !wanted.containsKey(e.getKey());
          if (gone) {
            e.getValue().stop(true);
          }
          return gone;
        });
    wanted.forEach((path, device) ->
        watches.computeIfAbsent(
            path, p -> new DiskSlotPoller(runtime, p, self, first, () -> mount(device))));
  }

  private static void mount(FenceDeviceDefinition device) throws IOException, InterruptedException {
    Optional<NfsShare> share = device.nfsShare();
    if (share.isPresent()) {
      NfsMount.system().ensure(share.get(), DiskDeviceFactory.allowsNfs4(device));
    }
  }

  /** The worst access to any of the disks; empty if this node has none. */
  public synchronized Optional<FenceDiskAccess> access() {
    return watches.values().stream().map(DiskSlotPoller::access).max(Comparator.naturalOrder());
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
        each.getValue().stop(false);
      }
    }
    watches.clear();
  }
}
