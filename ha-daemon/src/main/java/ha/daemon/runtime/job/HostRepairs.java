package ha.daemon.runtime.job;

import ha.agents.AttributeSink;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.job.VolumeRequest;
import ha.core.api.config.JobFeatures;
import ha.core.controller.plan.EffectiveConfig;
import ha.core.controller.state.HostProblem;
import ha.daemon.runtime.host.HostMonitor;
import ha.host.schedule.DaemonTasks;
import ha.jobs.JobLocks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.storage.host.PortFilter;
import ha.storage.host.StorageHost;
import ha.storage.host.VolumeReconciler;
import ha.storage.plan.VolumeJobs;
import ha.vm.ssh.SshWatch;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs the tasks that restore what this node's VMs need, and reports what they cannot restore. */
record HostRepairs(
    NodeName self,
    DaemonApi api,
    HostMonitor monitor,
    AttributeSink attributes,
    Predicate<VolumeRequest> start)
    implements VolumeReconciler.ReconcilerRequests {
  private static final int MAX_LENGTH = 400;

  void schedule(StorageHost host, DaemonTasks tasks) {
    new PortFilter(self, host, tasks, this::reportOpenPorts).schedule();
    new VolumeReconciler(
            self,
            host,
            tasks,
            this,
            state ->
                EffectiveConfig.apply(
                    state.definitions().orElseThrow(), state.record(), Instant.now()),
            (record, volume) ->
                new JobLocks(JobFeatures.ALL, record.jobs()).changer(VolumeJobs.LOCK, volume))
        .schedule();
  }

  SshWatch watchLogins(StorageHost host, DaemonTasks tasks) {
    return new SshWatch(
        self,
        host,
        tasks,
        start,
        this::reportLogins,
        (name, value) -> attributes.set(name, Optional.of(value)));
  }

  @Override
  public void retryStart(ResourceId resource) {
    Order cleanup =
        new Order.CleanupOrder(Optional.of(resource), Optional.of(self), "its files were restored");
    var _ = api.send(Endpoints.ORDER, new OrderRequest(cleanup));
  }

  /** The reconciler repeats a refused request. */
  @Override
  public void changeAddress(VolumeRequest.ChangeReplicaAddress change) {
    var _ = start.test(change);
  }

  @Override
  public void report(List<String> problems) {
    monitor.report(
        HostProblem.Kind.VOLUME_FILES,
        first(problems)
            .map(cause ->
                new HostProblem(
                    "cannot restore the files of " + cause,
                    "the node retries every minute",
                    "fix the cause on " + self)));
  }

  private void reportOpenPorts(Optional<String> problem) {
    monitor.report(
        HostProblem.Kind.PORT_FILTER,
        first(problem.stream().toList())
            .map(cause ->
                new HostProblem(
                    "the storage and migration ports are open on every interface: " + cause,
                    "the node retries every minute",
                    "install the package nftables on " + self)));
  }

  private void reportLogins(List<String> problems) {
    monitor.report(
        HostProblem.Kind.MIGRATION_LOGIN,
        first(problems)
            .map(cause ->
                new HostProblem(
                    "VMs cannot migrate live, because " + cause,
                    "",
                    "check sshd and the firewall of that server, and run: hactl vm setup-ssh VM")));
  }

  private static Optional<String> first(List<String> problems) {
    return problems.stream()
        .findFirst()
        .map(text -> text.substring(0, Math.min(text.length(), MAX_LENGTH)));
  }
}
