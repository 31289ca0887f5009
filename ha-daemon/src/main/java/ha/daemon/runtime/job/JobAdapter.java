package ha.daemon.runtime.job;

import ha.agents.AttributeSink;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.LastBackup;
import ha.api.Refusal;
import ha.api.backup.Backup;
import ha.api.backup.NodeArchive;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.backup.BackupHost;
import ha.backup.BackupQueries;
import ha.backup.LockCleanup;
import ha.backup.changes.ChangeTracking;
import ha.backup.changes.QemuBitmaps;
import ha.backup.restic.ResticRepositories;
import ha.core.api.LocalHandlers;
import ha.core.api.config.JobFeatures;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.daemon.runtime.agent.AgentAdapter;
import ha.daemon.runtime.check.ReadinessChecks;
import ha.daemon.runtime.host.HostMonitor;
import ha.daemon.runtime.host.InstalledVersion;
import ha.daemon.runtime.host.NodeHost;
import ha.daemon.secret.BackupSetup;
import ha.host.schedule.DaemonTasks;
import ha.host.view.HostView;
import ha.jobs.ClusterApi;
import ha.jobs.NodeServices;
import ha.jobs.runtime.JobRunner;
import ha.jobs.runtime.NodeSteps;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.job.Job;
import ha.model.secret.PairTags;
import ha.model.yaml.NodeConfig;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.ReplicaSecrets;
import ha.storage.host.StorageHost;
import ha.vm.drill.RehearsalAgent;
import ha.vm.drill.RehearsalKeeper;
import ha.vm.host.NodeInventory;
import ha.vm.image.ImageWatch;
import ha.vm.query.VmQueries;
import ha.vm.reboot.DepartureRisks;
import ha.vm.reboot.ResyncWait;
import ha.vm.snapshot.FileSystemWatch;
import ha.vm.snapshot.SnapshotKeeper;
import ha.vm.snapshot.SnapshotWatch;
import ha.vm.ssh.SshWatch;
import ha.vm.usage.GuestAddresses;
import ha.vm.usage.UsageQueries;
import ha.vm.usage.UsageWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts the job engine and the features' watches, and gives them this node's programs and files.
 */
public final class JobAdapter
    implements LocalHandlers.JobCalls, BackupHost.OwnFiles, AutoCloseable {
  private final NodeConfig config;
  private final NodeName self;
  private final DaemonApi api;
  private final NodeHost server;
  private final StorageHost host;
  private final ResticRepositories repositories;
  private final JobThreads threads;
  private final JobRunner runner;
  private final ResyncWait resyncWait;
  private final SshWatch logins;
  private final RehearsalKeeper rehearsals;
  private final SnapshotWatch snapshots;
  private final VmQueries vms;
  private final UsageWatch usage;
  private final Supplier<Optional<Definitions>> definitions;

  public JobAdapter(
      NodeConfig config,
      NodeHost server,
      DaemonTasks tasks,
      HostView view,
      HostMonitor monitor,
      AttributeSink attributes,
      PairTags keys,
      Function<ApiCall, CompletableFuture<ApiReply>> loop) {
    this.config = config;
    this.server = server;
    self = config.node();
    api = new DaemonApi(loop, Job.DAEMON + self);
    definitions = () -> tasks.latest().definitions();
    // With the agents' journal, the next daemon kills the tools that this one leaves running.
    Commands commands = AgentAdapter.settings(config, server).commands();
    Path handler = InstalledVersion.home().resolve("drbd").resolve(DrbdConfigFile.HANDLER);
    var secrets = ReplicaSecrets.derived(self, keys, () -> tasks.latest().format() >= Build.NEWEST);
    host = server.storage(commands, handler.toString(), view).withSecrets(secrets);
    repositories =
        new ResticRepositories(
            commands,
            config.directory(),
            config.stateDirectory().toAbsolutePath().resolve("backup"));
    rehearsals = keepRehearsals(tasks);
    NodeServices services =
        NodeServices.of(
            host,
            rehearsals,
            server.images(),
            repositories,
            new BackupHost(repositories, this),
            new ChangeTracking(repositories.work().resolve("changes"), new QemuBitmaps(host)),
            new DaemonDrillHost(api, tasks));
    threads = new JobThreads(api, server, new NodeSteps(JobFeatures.ALL, self, services));
    runner = new JobRunner(self, JobFeatures.ALL, tasks, threads);
    snapshots =
        new SnapshotWatch(
            self,
            new SnapshotKeeper(host, self, MonoClock.SYSTEM),
            tasks,
            attributes,
            this::reportLost);
    new ImageWatch(self, server.images(), this::tryToStart).schedule(tasks);
    new FileSystemWatch(host, self, attributes, this::reportLost).schedule(tasks);
    new LockCleanup(repositories).schedule(self, tasks);
    var repairs =
        new HostRepairs(self, api, monitor, attributes, request -> tryToStart(request).isEmpty());
    repairs.schedule(host, tasks);
    ReadinessChecks.schedule(config, host, repositories, tasks, monitor, attributes);
    logins = repairs.watchLogins(host, tasks);
    resyncWait = new ResyncWait(self, host, tasks, api);
    vms = new VmQueries(host, definitions, api);
    usage =
        new UsageWatch(
            self, host, config.stateDirectory().resolve("load"), new GuestAddresses(vms, tasks));
    usage.schedule(tasks);
  }

  private RehearsalKeeper keepRehearsals(DaemonTasks tasks) {
    var agent =
        new RehearsalAgent(
            self, AgentAdapter.settings(config, server), tasks::latest, () -> logins().prepare());
    String file = config.stateDirectory().toAbsolutePath().resolve("rehearsal.json").toString();
    var keeper =
        new RehearsalKeeper(
            self,
            host,
            file,
            agent,
            id -> {
              var _ = api.send(Endpoints.CANCEL_JOB, new JobCancel(id, false));
            });
    keeper.schedule(tasks);
    return keeper;
  }

  public SshWatch logins() {
    return logins;
  }

  public ResyncWait resyncWait() {
    return resyncWait;
  }

  public DepartureRisks departureRisks() {
    return new DepartureRisks(self, api);
  }

  /** Creates the objects that answer this node's routes for jobs, VMs and backups. */
  public List<Object> routeHandlers() {
    return List.of(
        this,
        vms,
        new UsageQueries(usage, api),
        new BackupQueries(repositories, api),
        new BackupSetup(self, repositories, api.api()));
  }

  private Optional<ApiError> tryToStart(VolumeRequest request) {
    try {
      JobFeatures.ALL.start(new JobRequest(request, false, ""), api);
      return Optional.empty();
    } catch (Refusal e) {
      return Optional.of(e.error());
    }
  }

  private void reportLost(VolumeRequest.ReportLostSnapshot lost) {
    var _ =
        api.send(
            Endpoints.SUBMIT_JOB,
            new JobSubmission(new JobRequest(lost, false, ""), List.of(), new TreeMap<>()));
  }

  @Override
  public ClusterApi as(String author) {
    return new DaemonApi(api.api(), author);
  }

  @Override
  public void requireSupported(VolumeRequest request) throws Refusal {
    server.requireSupported(request);
  }

  @Override
  public HostInventory inventory(InventoryQuery query)
      throws Refusal, IOException, InterruptedException {
    try {
      return new NodeInventory(host, server.images())
          .inventory(self, addresses(), query, DaemonApi.INVENTORY_TIMEOUT);
    } catch (TimeoutException e) {
      throw new Refusal(DaemonApi.NO_INVENTORY);
    }
  }

  /** DRBD needs numeric addresses. */
  private List<String> addresses() throws IOException {
    List<String> addresses = new ArrayList<>();
    for (String link :
        definitions
            .get()
            .map(d -> d.nodes().get(self))
            .map(NodeDefinition::links)
            .orElse(List.of())) {
      addresses.add(InetAddress.getByName(link).getHostAddress());
    }
    return addresses;
  }

  @Override
  public Backup collect() throws IOException {
    try {
      return NodeArchive.collect(config, api::ask, Instant.now());
    } catch (Refusal e) {
      throw new IOException("cannot read the cluster state: " + e.getMessage(), e);
    }
  }

  @Override
  public void stored(Backup archive) throws IOException {
    new LastBackup(archive.about().at(), archive.about().revision()).write(config.stateDirectory());
  }

  /** The next daemon repeats an interrupted step. */
  @Override
  public void close() {
    runner.stop();
    threads.interruptAll();
    snapshots.stop();
  }

  /** Takes seconds, which a daemon that must restart within its grace period does not have. */
  public void stopRehearsal() {
    rehearsals.close();
  }
}
