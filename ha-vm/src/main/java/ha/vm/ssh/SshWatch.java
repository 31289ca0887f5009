package ha.vm.ssh;

import ha.api.Replica;
import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler;
import ha.model.Formats;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.host.ReplicationLinks;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Checks the logins that live migrations from this node need, and has the cluster repair them. */
public final class SshWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** Each login appears in the other node's log. */
  private static final Duration VALID = Duration.ofMinutes(5);

  private static final Duration BETWEEN_REPAIRS = Duration.ofHours(1);

  private record PeerLogin(MigrationSsh.SshEnd own, MigrationSsh.SshEnd peer, Incarnation life) {}

  private final NodeName self;
  private final StorageHost host;
  private final DaemonTasks tasks;
  private final Predicate<VolumeRequest> start;
  private final Consumer<List<String>> report;
  private final Map<PeerLogin, MonoTime> validUntil = new HashMap<>();
  private final Map<PeerLogin, MonoTime> nextRepair = new HashMap<>();

  /** {@code start} returns whether the leader has accepted a job. */
  public SshWatch(
      NodeName self,
      StorageHost host,
      DaemonTasks tasks,
      Predicate<VolumeRequest> start,
      Consumer<List<String>> report) {
    this.self = self;
    this.host = host;
    this.tasks = tasks;
    this.start = start;
    this.report = report;
  }

  public void schedule() {
    PeriodicTask task =
        tasks.repeatWhile(
            "migration-logins", INTERVAL, TaskScheduler.Urgency.URGENT, this::isNeeded, this::run);
    tasks.onChange((before, after) -> {
      if (!isNeeded(after)) {
        report.accept(List.of());
      } else if (!before.record().volumes().equals(after.record().volumes())) {
        task.runSoon();
      }
    });
  }

  private boolean isNeeded(CoreSnapshot state) {
    return state.recent()
        && state.format() >= Formats.SERVER_MAINTENANCE
        && state.definitions().filter(all -> !all.vms().isEmpty()).isPresent()
        && !state.inMaintenance(self);
  }

  private void run(CoreSnapshot state) throws InterruptedException {
    if (state.record().activeJobs().anyMatch(job -> !SshSteps.LOCK.usedBy().apply(job).isEmpty())) {
      return;
    }
    validUntil.values().removeIf(end -> end.before(tasks.now()));
    nextRepair.values().removeIf(end -> end.before(tasks.now()));
    List<String> problems = new ArrayList<>();
    for (Map.Entry<PeerLogin, ResourceId> login : logins(state).entrySet()) {
      if (!validUntil.containsKey(login.getKey())) {
        check(login.getKey(), login.getValue(), state.record()).ifPresent(problems::add);
      }
    }
    report.accept(problems);
  }

  private Optional<String> check(PeerLogin login, ResourceId volume, ClusterRecord record)
      throws InterruptedException {
    Optional<String> error =
        new MigrationSsh(
                new StorageTools(host), login.own(), login.peer(), MigrationKeys.SSH_DIRECTORY)
            .loginError();
    if (error.isEmpty()) {
      validUntil.put(login, tasks.now().plus(VALID));
      nextRepair.remove(login);
      return error;
    }
    if (MigrationSsh.needsSetup(error.get())
        && !nextRepair.containsKey(login)
        && start.test(new VolumeRequest.SetUpSsh(volume))) {
      nextRepair.put(login, tasks.now().plus(BETWEEN_REPAIRS));
      return Optional.empty();
    }
    // A failed link has its own problem.
    boolean connected =
        Replica.of(record.attributes(), volume, self).stream()
            .flatMap(own -> own.peers().stream())
            .anyMatch(Replica.Peer::isConnected);
    return error
        .filter(_ -> connected)
        .map(cause -> "root cannot log in to %s (%s)".formatted(login.peer().node(), cause));
  }

  /** Each login with one of the volumes whose VM needs it. */
  private Map<PeerLogin, ResourceId> logins(CoreSnapshot state) {
    Map<PeerLogin, ResourceId> logins = new LinkedHashMap<>();
    var links = new ReplicationLinks(state.definitions().orElseThrow(), state.record());
    links
        .definitions()
        .vms()
        .forEach((name, spec) -> {
          ManagedVolume volume = state.record().volume(spec.volume(name)).orElse(null);
          if (volume == null
              || !spec.flag("ssh-setup")
              || !volume.complete()
              || volume.isSingle()
              || volume.on(self).isEmpty()
              || volume.replicas().stream()
                  .anyMatch(one -> links.newAddress(volume, one).isPresent())) {
            return;
          }
          ManagedVolume.Backing own = volume.on(self).get();
          ManagedVolume.Backing peer = volume.peerOf(own);
          Incarnation life = state.record().members().get(peer.node());
          // A demo shares its host, and must not change root's keys.
          if (life != null
              && !state.inMaintenance(peer.node())
              && !peer.address().startsWith("127.")) {
            logins.putIfAbsent(
                new PeerLogin(
                    new MigrationSsh.SshEnd(self, own.address()),
                    new MigrationSsh.SshEnd(peer.node(), peer.address()),
                    life),
                volume.name());
          }
        });
    return logins;
  }
}
