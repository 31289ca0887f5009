package ha.daemon.runtime.check;

import ha.agents.AttributeSink;
import ha.backup.restic.ResticRepositories;
import ha.core.controller.state.HostProblem;
import ha.daemon.runtime.host.HostMonitor;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.yaml.NodeConfig;
import ha.storage.host.StorageHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The list of this host's readiness checks. */
public final class ReadinessChecks {
  private ReadinessChecks() {}

  /** Each check has its own task, because a disk or a mount may hang. */
  public static void schedule(
      NodeConfig config,
      StorageHost host,
      ResticRepositories repositories,
      DaemonTasks tasks,
      HostMonitor monitor,
      AttributeSink attributes) {
    NodeName self = config.node();
    DrbdToolCheck.schedule(self, host, tasks, attributes::set);
    // A daemon that shares its host with others, as in a demo, has no host of its own to check.
    if (HostMonitor.runsAsService()) {
      HeldVolumeCheck.schedule(self, host, Path.of("/"), tasks, attributes::set);
    }
    Map<HostProblem.Kind, ReadinessCheck> checks =
        HostMonitor.runsAsService() ? ofHost(config, repositories) : Map.of();
    Map<HostProblem.Kind, ReadinessTask<HostProblem>> awaited =
        new EnumMap<>(HostProblem.Kind.class);
    checks.forEach((kind, check) -> {
      var task =
          new ReadinessTask<>(
              check,
              tasks,
              state -> hasVolumes(self, state) && !state.inMaintenance(self),
              state -> new CheckedServer(self, host, Path.of("/"), state),
              problem -> monitor.report(kind, problem));
      if (!kind.effects().isEmpty()) {
        awaited.put(kind, task);
      }
    });
    monitor.reportPending(now -> pending(awaited, now));
  }

  private static List<HostProblem.Kind> pending(
      Map<HostProblem.Kind, ReadinessTask<HostProblem>> tasks, MonoTime now) {
    List<HostProblem.Kind> pending = new ArrayList<>();
    tasks.forEach((kind, task) -> {
      if (task.isPending(now)) {
        pending.add(kind);
      }
    });
    return pending;
  }

  private static Map<HostProblem.Kind, ReadinessCheck> ofHost(
      NodeConfig config, ResticRepositories repositories) {
    return Map.of(
        HostProblem.Kind.TEST_VM, new TestVmCheck(),
        HostProblem.Kind.DRBD_SETUP, new DrbdSetupCheck(config.socket()),
        HostProblem.Kind.LOGICAL_VOLUMES, new LogicalVolumeCheck(),
        HostProblem.Kind.PEER_PORTS, new PeerPortCheck(PeerPortCheck::connect),
        HostProblem.Kind.FREE_SPACE,
            new FreeSpaceCheck(config.stateDirectory(), path -> path.toFile().getUsableSpace()),
        HostProblem.Kind.NEXT_BOOT, new NextBootCheck(config),
        HostProblem.Kind.BACKUP_ACCESS, new BackupAccessCheck(repositories));
  }

  private static boolean hasVolumes(NodeName self, CoreSnapshot state) {
    return state.record().volumes().stream().anyMatch(volume -> volume.nodes().contains(self));
  }
}
