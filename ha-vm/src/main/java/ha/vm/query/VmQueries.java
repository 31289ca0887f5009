package ha.vm.query;

import ha.agents.guest.ConfiguredVm;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmHost;
import ha.api.job.VmHost.VmQuery;
import ha.api.job.VmMessages.FreeSpace;
import ha.api.job.VmMessages.GuestReport;
import ha.api.job.VmMessages.ServerChoices;
import ha.api.job.VmMessages.VmChoices;
import ha.api.job.VmMessages.VmDetails;
import ha.host.domain.RunningVm;
import ha.host.domain.TypedVms;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.vm.NetworkBridges;
import ha.storage.host.StorageHost;
import ha.storage.plan.FileSystems;
import ha.vm.host.GuestInspector;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Answers the read-only requests of the console's VM pages. Any thread but the core may call. */
public final class VmQueries {
  private final StorageHost host;
  private final Supplier<Optional<Definitions>> definitions;
  private final ClusterApi cluster;
  private final Set<ResourceId> inspecting = ConcurrentHashMap.newKeySet();

  public VmQueries(
      StorageHost host, Supplier<Optional<Definitions>> definitions, ClusterApi cluster) {
    this.host = host;
    this.definitions = definitions;
    this.cluster = cluster;
  }

  public VmDetails details(ResourceId name) throws Refusal {
    ManagedVolumeList state = cluster.ask(Endpoints.MANAGED_VOLUMES);
    Definitions resolved = resolved(state, name);
    ConfiguredVm vm = named(resolved, name);
    NodeAttributes all = cluster.ask(Endpoints.ATTRIBUTES);
    Optional<RunningVm> guest =
        cluster
            .ask(Endpoints.STATUS)
            .resource(name)
            .flatMap(ResourceStatus::activeNode)
            .map(node -> all.nodes().get(node))
            .map(attributes -> attributes.get(RunningVm.attribute(name)))
            .flatMap(RunningVm::parse);
    // A viewer's request has a virtual thread, which must not wait for a file system that hangs.
    return CompletableFuture.supplyAsync(
            new VmDetailsBuilder(vm, resolved, state, guest)::build,
            Thread.ofPlatform().daemon().name("vm-details")::start)
        .join();
  }

  /** Requests must not queue up for the guest agent, which a shutdown or a snapshot may need. */
  public GuestReport guest(ResourceId name) throws Refusal, IOException, InterruptedException {
    ConfiguredVm vm = named(resolved(cluster.ask(Endpoints.MANAGED_VOLUMES), name), name);
    if (!inspecting.add(name)) {
      throw busy(name + " has not answered an earlier request yet");
    }
    try {
      return new GuestInspector(host, vm).inspect();
    } finally {
      inspecting.remove(name);
    }
  }

  public VmChoices choices() throws Refusal {
    VmQuery vm = new VmQuery(Optional.empty(), Optional.empty(), Optional.empty(), false);
    var query = new InventoryQuery(Optional.empty(), Optional.empty(), Optional.of(vm));
    ClusterApi.Inventories answers =
        cluster.inventories(
            cluster.onlineServers().stream().collect(Collectors.toMap(node -> node, _ -> query)));
    Map<NodeName, ServerChoices> servers = new TreeMap<>();
    answers.hosts().forEach(inventory -> servers.put(inventory.node(), server(inventory)));
    answers
        .errors()
        .forEach((node, error) ->
            servers.put(
                node,
                new ServerChoices(
                    node, Optional.empty(), List.of(), List.of(), Optional.of(error.message()))));
    return new VmChoices(
        List.copyOf(servers.values()),
        definitions.get().map(FileSystems::shared).orElse(List.of()));
  }

  private static ServerChoices server(HostInventory inventory) {
    return new ServerChoices(
        inventory.node(),
        inventory.vm().map(VmHost::hypervisor),
        inventory.vm().stream()
            .flatMap(vm -> vm.bridges().stream())
            .filter(bridge -> !NetworkBridges.isPrivate(bridge))
            .toList(),
        inventory.volumeGroups().stream()
            .map(group -> new FreeSpace(group.name(), group.freeBytes()))
            .toList(),
        inventory.vm().flatMap(VmHost::problem));
  }

  private Definitions resolved(ManagedVolumeList state, ResourceId vm) throws Refusal {
    return new TypedVms(state.vms(), state.volumes())
        .resolve(definitions.get().orElseThrow(() -> new Refusal(VmErrors.notFound(vm))));
  }

  private static ConfiguredVm named(Definitions resolved, ResourceId name) throws Refusal {
    return ConfiguredVm.named(resolved, name)
        .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
  }

  private static Refusal busy(String message) {
    return new Refusal(RequestError.DAEMON_BUSY, message, Fix.advice("retry in a few seconds"));
  }
}
