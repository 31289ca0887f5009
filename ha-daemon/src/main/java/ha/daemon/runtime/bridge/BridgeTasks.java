package ha.daemon.runtime.bridge;

import ha.agents.AgentSettings;
import ha.agents.guest.ConfiguredVm;
import ha.core.controller.event.CoreEvent;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Schedules the work that changes the bridges of this host. */
public final class BridgeTasks {
  private static final Path NET = Path.of("/sys/class/net");

  /** A restart of the network causes a burst of changes. */
  private static final Duration AFTER_CHANGE = Duration.ofSeconds(1);

  private final PeriodicTask repairTask;
  private final NetworkProbeWatch probes;
  private volatile List<ConfiguredVm> vms = List.of();

  public BridgeTasks(NodeName self, DaemonTasks tasks, Consumer<CoreEvent> loop) {
    var tools = new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));
    var repair = new GuestPortRepair(self, NET, tools, tasks);
    repairTask = tasks.onRequest("guest-ports", Urgency.URGENT, () -> repair.run(vms));
    probes =
        new NetworkProbeWatch(self, tasks, loop, bridge -> new TapProbePort(self, bridge, tools));
  }

  /** Called periodically, and when an interface or the cluster state has changed. */
  public void check(List<ConfiguredVm> configured) {
    vms = configured;
    repairTask.runAfter(AFTER_CHANGE);
    probes.runSoon();
  }
}
