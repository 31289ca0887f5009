package ha.daemon.runtime.job;

import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.NodeStatus;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmEndpoints;
import ha.api.VmErrors;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobActionTexts;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmHost;
import ha.api.job.VmHost.VmQuery;
import ha.api.job.VmMessages.FreeSpace;
import ha.api.job.VmMessages.GuestReport;
import ha.api.job.VmMessages.OfGuest;
import ha.api.job.VmMessages.OfVm;
import ha.api.job.VmMessages.ServerChoices;
import ha.api.job.VmMessages.VmChoices;
import ha.api.job.VmMessages.VmDetails;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import ha.model.vm.NetworkBridges;
import ha.storage.host.GuestInspector;
import ha.storage.host.StorageHost;
import ha.vm.RunningVm;
import ha.vm.TypedVms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the read-only requests of the console's VM pages. Any thread but the core may call. */
final class VmQueries {
  private static final int MAX_BUILDERS = 16;

  private final StorageHost host;
  private final Supplier<Optional<Definitions>> definitions;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final Semaphore builders = new Semaphore(MAX_BUILDERS);
  private final Set<ResourceId> inspecting = ConcurrentHashMap.newKeySet();

  VmQueries(
      StorageHost host,
      Supplier<Optional<Definitions>> definitions,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.host = host;
    this.definitions = definitions;
    this.api = api;
  }

  static boolean takes(ApiCall call) {
    return VmEndpoints.ALL.stream().anyMatch(call::isTo);
  }

  Record answer(ApiCall call) throws Refusal, IOException, InterruptedException {
    if (call.isTo(VmEndpoints.DETAILS)) {
      return details(QueryString.read(call.query(), OfVm.class).vm(), call.author());
    } else if (call.isTo(VmEndpoints.NODE_GUEST)) {
      return guest(QueryString.read(call.query(), OfGuest.class).vm(), call.author());
    }
    return call.isTo(VmEndpoints.CHOICES) ? choices(call.author()) : JobActionTexts.all();
  }

  private VmDetails details(ResourceId name, String author) throws Refusal {
    ManagedVolumeList state = ask(Endpoints.MANAGED_VOLUMES, author);
    Definitions resolved = resolved(state, name);
    ConfiguredVm vm = named(resolved, name);
    NodeAttributes all = ask(Endpoints.ATTRIBUTES, author);
    Optional<RunningVm> guest =
        ask(Endpoints.STATUS, author)
            .resource(name)
            .flatMap(ResourceStatus::activeNode)
            .map(node -> all.nodes().get(node))
            .map(attributes -> attributes.get(RunningVm.attribute(name)))
            .flatMap(RunningVm::parse);
    if (!builders.tryAcquire()) {
      throw busy("the daemon is still reading the definitions of VMs for earlier requests");
    }
    // A viewer's request has a virtual thread, which must not wait for a file system that hangs.
    try {
      return CompletableFuture.supplyAsync(
              new VmDetailsBuilder(vm, resolved, state, guest)::build,
              Thread.ofPlatform().daemon().name("vm-details")::start)
          .join();
    } finally {
      builders.release();
    }
  }

  /** Requests must not queue up for the guest agent, which a shutdown or a snapshot may need. */
  private GuestReport guest(ResourceId name, String author)
      throws Refusal, IOException, InterruptedException {
    ConfiguredVm vm = named(resolved(ask(Endpoints.MANAGED_VOLUMES, author), name), name);
    if (!inspecting.add(name)) {
      throw busy(name + " has not answered an earlier request yet");
    }
    try {
      return new GuestInspector(host, vm).inspect();
    } finally {
      inspecting.remove(name);
    }
  }

  private VmChoices choices(String author) throws Refusal {
    ClusterStatus status = ask(Endpoints.STATUS, author);
    VmQuery vm = new VmQuery(Optional.empty(), Optional.empty(), Optional.empty(), false);
    Map<NodeName, InventoryQuery> queries = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      if (node.standing() == Standing.MEMBER && !status.witnesses().contains(node.name())) {
        queries.put(
            node.name(), new InventoryQuery(Optional.empty(), Optional.empty(), Optional.of(vm)));
      }
    }
    List<ServerChoices> servers = new ArrayList<>();
    JobRequests.inventories(api, queries, author)
        .forEach((node, reply) -> servers.add(server(node, reply.join())));
    return new VmChoices(servers);
  }

  private static ServerChoices server(NodeName node, ApiReply reply) {
    if (!reply.succeeded()) {
      String problem = reply.read(ApiError.class).message();
      return new ServerChoices(node, Optional.empty(), List.of(), List.of(), Optional.of(problem));
    }
    HostInventory inventory = reply.read(HostInventory.class);
    return new ServerChoices(
        node,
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

  private <A> A ask(Endpoint<?, A> endpoint, String author) throws Refusal {
    return api.apply(ApiCall.to(endpoint, "", author)).join().orThrow(endpoint.answer());
  }

  private static Refusal busy(String message) {
    return new Refusal(
        ApiError.Kind.TIMED_OUT,
        RequestError.DAEMON_BUSY,
        message,
        Fix.advice("retry in a few seconds"));
  }
}
