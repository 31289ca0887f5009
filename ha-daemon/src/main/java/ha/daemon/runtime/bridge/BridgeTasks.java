package ha.daemon.runtime.bridge;

import ha.agents.guest.ConfiguredVm;
import ha.core.controller.event.CoreEvent;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Schedules the work that changes the bridges of this host. */
public final class BridgeTasks {
  /** A restart of the network causes a burst of changes. */
  private static final Duration AFTER_CHANGE = Duration.ofSeconds(1);

  private final PeriodicTask repairTask;
  private final NetworkProbeWatch probes;
  private volatile List<ConfiguredVm> vms = List.of();

  public BridgeTasks(
      NodeName self,
      Path root,
      StorageHost host,
      Optional<Function<String, ProbePort>> simulatedPorts,
      DaemonTasks tasks,
      Consumer<CoreEvent> loop) {
    var tools = new StorageTools(host);
    var repair = new GuestPortRepair(self, root.resolve("sys/class/net"), tools, tasks);
    repairTask = tasks.onRequest("guest-ports", Urgency.URGENT, () -> repair.run(vms));
    probes =
        new NetworkProbeWatch(
            self,
            tasks,
            loop,
            simulatedPorts.orElse(bridge -> new TapProbePort(self, bridge, tools)),
            simulatedPorts.isPresent());
  }

  /** Called periodically, and when an interface or the cluster state has changed. */
  public void check(List<ConfiguredVm> configured) {
    vms = configured;
    repairTask.runAfter(AFTER_CHANGE);
    probes.runSoon();
  }
}
