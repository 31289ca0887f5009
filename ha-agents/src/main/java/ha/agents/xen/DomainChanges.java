package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.vm.TypedGuest;
import ha.agents.vm.VmParameters;
import ha.host.domain.PendingChange;
import ha.host.xen.Domain;
import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import ha.model.vm.VmRecord;
import ha.model.vm.XlSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Compares a running domain with its definition. */
final class DomainChanges {
  /** The inputs of a comparison. */
  private record DomainShape(int id, int disks, int networks, Optional<VmRecord> record) {}

  private final Path backends;
  private final ClusterView cluster;

  /** Monitors of an unchanged domain run no further command and read no configuration file. */
  private final Map<ResourceId, DomainShape> matching = new ConcurrentHashMap<>();

  DomainChanges(Path system, ClusterView cluster) {
    this.backends = system.resolve("sys/bus/xen-backend/devices");
    this.cluster = cluster;
  }

  /** Publishes the settings of a typed VM, and returns a warning about additional devices. */
  Optional<String> check(AgentCall call, Domain domain) throws InterruptedException {
    TypedGuest typed = new TypedGuest(call, cluster);
    DomainShape shape =
        new DomainShape(domain.id(), count("vbd", domain), count("vif", domain), typed.record());
    if (shape.equals(matching.get(call.resource()))) {
      return Optional.empty();
    }
    matching.remove(call.resource());
    if (shape.record().isPresent()
        && Hypervisor.here(call)
            .dump(domain.id())
            .map(dump -> typed.publish(dump).stream().anyMatch(PendingChange::mayAffectDevices))
            .orElse(true)) {
      return Optional.empty();
    }
    List<String> differences = new ArrayList<>();
    XlFiles.text(call)
        .known()
        .map(XlSettings::read)
        .ifPresent(defined -> {
          surplus("disks", shape.disks(), defined.list("disk").size()).ifPresent(differences::add);
          surplus("networks", shape.networks(), defined.list("vif").size())
              .ifPresent(differences::add);
        });
    if (!differences.isEmpty()) {
      return Optional.of(VmParameters.differs(differences));
    }
    matching.put(call.resource(), shape);
    return Optional.empty();
  }

  void forget(AgentCall call) {
    matching.remove(call.resource());
    new TypedGuest(call, cluster).withdraw();
  }

  /** Fewer devices prove nothing, because the kernel does not list those that QEMU provides. */
  private static Optional<String> surplus(String kind, int running, int defined) {
    return Optional.of("%s: %d instead of %d".formatted(kind, running, defined))
        .filter(_ -> running > defined);
  }

  private int count(String type, Domain domain) {
    return OptionalFiles.entries(backends, type + "-" + domain.id() + "-*").size();
  }
}
