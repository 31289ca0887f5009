package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.host.domain.PendingChange;
import ha.host.domain.ReplacedFiles;
import ha.host.domain.RunningVm;
import ha.host.domain.TypedVms;
import ha.host.domain.VmRenderer;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmOperation;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An agent's access to a VM of the section {@code vms}. It has no effect on other VMs. */
public record TypedGuest(AgentCall call, ClusterView cluster) {
  /** The call with the definition that is rendered from the VM's record. */
  public AgentCall resolved() {
    return call.given(TypedVms.of(cluster.record()).resolve(call.parameters()));
  }

  public Optional<VmRecord> record() {
    return TypedVms.of(cluster.record()).record(call.parameters());
  }

  /** True until this node has the record from the job that creates the VM. */
  private boolean isUnfinished() {
    return call.parameter(VmSpec.PARAMETER).isPresent() && record().isEmpty();
  }

  private boolean isHalfWritten() {
    return record()
        .flatMap(vm -> cluster.record().volume(vm.volume()))
        .flatMap(ManagedVolume::halfWritten)
        .isPresent();
  }

  /** True while a job may keep the guest frozen for a snapshot. */
  public boolean mayBeFrozen() {
    ClusterRecord state = cluster.record();
    return state.operation(call.resource()).orElse(null) instanceof VmOperation.JobLock lock
        && state.job(lock.job()).flatMap(job -> job.plan().snapshot()).isPresent();
  }

  /** The reason why the target might open other disk files than the guest uses here. */
  private Optional<String> migrationObstacle() throws InterruptedException {
    ReplacedFiles files =
        Optional.ofNullable(cluster.record().attributes().get(call.node()))
            .map(values -> values.get(RunningVm.attribute(call.resource())))
            .flatMap(RunningVm::parse)
            .flatMap(guest -> record().map(vm -> ReplacedFiles.of(vm, guest)))
            .orElse(new ReplacedFiles(List.of()));
    if (files.paths().isEmpty()) {
      return Optional.empty();
    }
    Command command = Command.of(files.command(), Tools.environment());
    return files.obstacle(
        call.commands().query(command, call.clock().now().plus(Duration.ofMinutes(1))));
  }

  /** The result of an operation that must not run. The executor retries a start. */
  public Optional<AgentResult> earlyResult() throws InterruptedException {
    Optional<String> obstacle =
        call.operation() == Operation.MIGRATE_TO ? migrationObstacle() : Optional.empty();
    if (obstacle.isPresent()) {
      return Optional.of(
          AgentResult.failed(
              "the migration was not started, because " + obstacle.get() + "; see: hactl status"));
    }
    if (isUnfinished() && call.operation() == Operation.START) {
      return Optional.of(
          new AgentResult.Unknown("the VM has not been created yet; see: hactl jobs"));
    }
    if (call.operation() == Operation.START && isHalfWritten()) {
      return Optional.of(
          new AgentResult.Unknown("the disks of the VM are half written; see: hactl status"));
    }
    return Optional.of(AgentResult.OK)
        .filter(_ -> isUnfinished() && call.operation() == Operation.VALIDATE);
  }

  /**
   * Publishes the settings of the running guest.
   *
   * @param dump see {@link VmRenderer#observe}
   * @return the VM's pending changes
   */
  public List<PendingChange> publish(String dump) {
    Optional<VmRecord> vm = record();
    Optional<RunningVm> running = vm.flatMap(one -> VmRenderer.of(one.hypervisor()).observe(dump));
    if (running.isEmpty()) {
      return List.of();
    }
    call.attributes().set(RunningVm.attribute(call.resource()), running.map(RunningVm::text));
    return running.get().pending(vm.orElseThrow());
  }

  public void withdraw() {
    call.attributes().set(RunningVm.attribute(call.resource()), Optional.empty());
  }
}
