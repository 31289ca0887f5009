package ha.agents.guest;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.filesystem.DiskFileFlushes;
import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.model.definition.AgentRef;
import ha.model.definition.AgentTrait;
import ha.model.system.OptionalFiles;
import ha.model.vm.HypervisorType;
import java.nio.file.Path;
import java.util.List;

/** Wraps the OCF agents of VMs, so that their disk files also get {@link DiskFileFlushes}. */
public final class OcfVm implements ResourceAgent {
  private final ResourceAgent script;
  private final HypervisorType hypervisor;
  private final String fileParameter;
  private final DiskFileFlushes flushes;

  /**
   * @param agent has the trait {@link AgentTrait#VIRTUAL_MACHINE}
   * @param system the host's root directory
   */
  public OcfVm(AgentRef agent, ResourceAgent script, ClusterView cluster, Path system) {
    this.script = script;
    this.hypervisor =
        agent.type().equalsIgnoreCase(HypervisorType.XEN_AGENT)
            ? HypervisorType.XEN
            : HypervisorType.KVM;
    this.fileParameter = AgentTrait.VIRTUAL_MACHINE.argument(agent.toString()).orElseThrow();
    this.flushes =
        new DiskFileFlushes(
            cluster, system, "set cache='writeback' in its definition, and run: hactl restart");
  }

  @Override
  public AgentDescription describe() {
    return script.describe();
  }

  /** The definition is read once for each start, because an edit does not reach a running VM. */
  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    return flushes.after(call, script.perform(call), call.parameters(), () -> disks(call));
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.START));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.STOP));
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    return perform(call.asking(Operation.MONITOR));
  }

  private List<GuestDisk> disks(AgentCall call) {
    try {
      return call.parameter(fileParameter)
          .flatMap(file -> OptionalFiles.anyText(Path.of(file)))
          .map(text -> StartCheck.parse(hypervisor, text).diskFiles())
          .orElse(List.of());
    } catch (IllegalArgumentException e) {
      return List.of(); // The script reports an invalid definition.
    }
  }
}
