package ha.vm.drill;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.AttributeSink;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.libvirt.LibvirtAgent;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XenAgent;
import ha.host.domain.VmRenderer;
import ha.host.schedule.CoreSnapshot;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.definition.MigrationSettings;
import ha.model.job.RehearsalDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.model.vm.HypervisorType;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs the hypervisor's agent for the test VM. The cluster gets neither its results nor its
 * attributes.
 */
public record RehearsalAgent(
    NodeName self,
    AgentSettings settings,
    Supplier<CoreSnapshot> state,
    StorageTools.StorageTask beforeMigration)
    implements RehearsalSteps.GuestOperations {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration MIGRATION_TIMEOUT = Duration.ofMinutes(10);

  /** A deadline in the past makes a stop destroy the guest, which ignores the power button. */
  private record RehearsalView(
      ClusterRecord record,
      MigrationSettings migrationSettings,
      Optional<MonoTime> shutdownDeadline)
      implements ClusterView {
    @Override
    public ClusterView.Facts facts() {
      return ClusterView.Facts.UNKNOWN;
    }
  }

  @Override
  public void perform(Operation operation, RehearsalDetail detail, NodeName peer)
      throws IOException, InterruptedException {
    boolean sends = operation == Operation.MIGRATE_TO;
    if (sends) {
      beforeMigration.run();
    }
    CoreSnapshot cluster = state.get();
    MonoTime now = settings.clock().now();
    var view =
        new RehearsalView(
            cluster.record(),
            cluster.definitions().map(MigrationSettings::of).orElse(MigrationSettings.DEFAULT),
            Optional.of(now).filter(_ -> operation == Operation.STOP));
    SortedMap<String, String> parameters = new TreeMap<>(detail.parameters());
    parameters.put(VmParameters.DEFINITION, VmRenderer.render(detail.vm()));
    Duration timeout = sends ? MIGRATION_TIMEOUT : TIMEOUT;
    HypervisorType hypervisor = detail.vm().hypervisor();
    var call =
        new AgentCall(
            Rehearsals.VM,
            AgentRef.parse(hypervisor.agent()),
            operation,
            Duration.ZERO,
            parameters,
            new TreeMap<>(),
            timeout,
            now.plus(timeout),
            cluster.term(),
            self,
            Optional.of(sends ? self : peer),
            Optional.of(sends ? peer : self),
            AttributeSink.NONE,
            settings.commands(),
            settings.clock());
    ResourceAgent agent =
        hypervisor == HypervisorType.XEN
            ? new XenAgent(settings.with(view), Path.of("/"))
            : new LibvirtAgent(settings.with(view), Path.of("/"));
    AgentResult result = agent.perform(call);
    if (!(result instanceof AgentResult.Ok)) {
      throw new IOException(result.reason());
    }
  }
}
