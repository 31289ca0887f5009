package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmHost;
import ha.api.job.VmHost.VmQuery;
import ha.api.job.VmResizeRequest;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.AdoptVm;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.config.ConfigLoader;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import ha.model.vm.VmRecord;
import ha.model.volume.VolumeFileSystem;
import ha.model.yaml.YamlReader;
import ha.storage.host.HostInspector;
import ha.storage.host.StorageHost;
import ha.storage.plan.RequestedSpecs;
import ha.vm.TypedVms;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Answers the requests about jobs that wait for disks or for other nodes. Any thread may call. */
public final class JobRequests {
  /** Shorter than the time for which a caller waits for the whole request. */
  private static final Duration INVENTORY_TIMEOUT = Duration.ofSeconds(35);

  private static final int MAX_SUBMISSIONS = 5;

  private final NodeName self;
  private final StorageHost host;
  private final BackupCalls backups;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final VmQueries vms;
  private volatile Optional<Definitions> definitions = Optional.empty();

  JobRequests(
      NodeName self,
      StorageHost host,
      BackupCalls backups,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.host = host;
    this.backups = backups;
    this.api = api;
    this.vms = new VmQueries(host, () -> definitions, api);
  }

  void use(Definitions current) {
    definitions = Optional.of(current);
  }

  public static boolean takes(ApiCall call) {
    return call.isTo(Endpoints.START_JOB)
        || BackupCalls.takes(call)
        || VmQueries.takes(call)
        || call.isTo(Endpoints.NODE_STORAGE)
        || call.isTo(Endpoints.PLAN_VM_RESIZE);
  }

  public ApiReply answer(ApiCall call) {
    try {
      if (BackupCalls.takes(call)) {
        return ApiReply.ok(backups.answer(call));
      }
      if (VmQueries.takes(call)) {
        return ApiReply.ok(vms.answer(call));
      }
      if (call.isTo(Endpoints.PLAN_VM_RESIZE)) {
        return ApiReply.ok(
            new VmResizePlanner(api, call.author()).plan(call.read(VmResizeRequest.class)));
      }
      return call.isTo(Endpoints.START_JOB)
          ? start(call.read(JobRequest.class), call.author())
          : ApiReply.ok(
              new HostInspector(host)
                  .inventory(
                      self, addresses(), call.read(InventoryQuery.class), INVENTORY_TIMEOUT));
    } catch (TimeoutException e) {
      return inventoryTimeout();
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
    } catch (IOException | InterruptedException e) {
      return ApiReply.failed(
          ApiError.Kind.REFUSED,
          VolumeError.VOLUME_HOST_UNSUITABLE,
          String.valueOf(e.getMessage()));
    }
  }

  private static ApiReply inventoryTimeout() {
    return ApiReply.failed(
        ApiError.Kind.TIMED_OUT,
        RequestError.DAEMON_TIMEOUT,
        "LVM, DRBD or the hypervisor did not answer in time");
  }

  /** DRBD needs numeric addresses. */
  private List<String> addresses() throws IOException {
    List<String> addresses = new ArrayList<>();
    for (String link :
        definitions.map(d -> d.nodes().get(self)).map(NodeDefinition::links).orElse(List.of())) {
      addresses.add(InetAddress.getByName(link).getHostAddress());
    }
    return addresses;
  }

  /** Collects the nodes' inventories, and has the leader plan the job from them. */
  ApiReply start(JobRequest request, String author) {
    try {
      ClusterStatus status = ask(Endpoints.STATUS, author);
      ApiReply reply = submit(request, queries(request.request(), status, author), author);
      if (request.dryRun() && reply.succeeded()) {
        Optional<Job> job = reply.read(JobAnswer.class).job();
        if (job.isPresent()) {
          validate(job.get().plan(), author);
        }
      }
      return reply;
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    }
  }

  /** In a dry run, this takes the place of the job's validation step. */
  private void validate(JobPlan plan, String author) throws Refusal {
    VmRecord vm = plan.target().flatMap(VmTarget::record).orElse(null);
    if (vm == null) {
      return;
    }
    Map<NodeName, InventoryQuery> queries = new TreeMap<>();
    List<NodeName> nodes =
        plan.steps().stream()
            .filter(step -> step.action() == JobAction.VALIDATE_VM)
            .flatMap(step -> step.nodes().stream())
            .toList();
    for (NodeName node : nodes) {
      queries.put(
          node,
          new InventoryQuery(
              Optional.empty(), Optional.empty(), Optional.of(VmQuery.validationOf(vm))));
    }
    for (CompletableFuture<ApiReply> reply : inventories(api, queries, author).values()) {
      HostInventory node = reply.join().orThrow(HostInventory.class);
      Optional<String> problem = node.vm().flatMap(VmHost::problem);
      if (problem.isPresent()) {
        throw new Refusal(
            ApiError.Kind.REFUSED,
            VolumeError.VM_HOST_UNSUITABLE,
            node.node() + " could not start " + vm.name() + ": " + problem.get(),
            Fix.advice("correct the settings of the VM, or prepare the node"));
      }
    }
  }

  private <A> A ask(Endpoint<?, A> endpoint, String author) throws Refusal {
    return api.apply(ApiCall.to(endpoint, "", author)).join().orThrow(endpoint.answer());
  }

  private ApiReply submit(
      JobRequest request, Map<NodeName, InventoryQuery> queries, String author) {
    List<HostInventory> hosts = new ArrayList<>();
    SortedMap<NodeName, String> unanswered = new TreeMap<>();
    inventories(api, queries, author)
        .forEach((node, future) -> {
          ApiReply reply = future.join();
          if (reply.succeeded()) {
            hosts.add(reply.read(HostInventory.class));
          } else {
            unanswered.put(node, reply.read(ApiError.class).message());
          }
        });
    ApiCall submit =
        ApiCall.to(
            Endpoints.SUBMIT_JOB, Json.text(new JobSubmission(request, hosts, unanswered)), author);
    for (int attempt = 1; ; attempt++) {
      ApiReply reply = api.apply(submit).join();
      Optional<ApiError> error =
          Optional.of(reply).filter(r -> !r.succeeded()).map(r -> r.read(ApiError.class));
      if (attempt == MAX_SUBMISSIONS
          || error.filter(e -> e.is(RequestError.CLUSTER_STATE_CHANGED)).isEmpty()) {
        return reply;
      }
      LockSupport.parkNanos(Duration.ofMillis(100L * attempt).toNanos());
    }
  }

  private Map<NodeName, InventoryQuery> queries(
      VolumeRequest request, ClusterStatus status, String author) throws Refusal {
    if (request instanceof VolumeRequest.ScheduleVerify
        || request instanceof VolumeRequest.TrackBackups
        || request instanceof VolumeRequest.PruneBackups
        || request instanceof VolumeRequest.TestRestore
        || request instanceof AdoptVm
        || (request instanceof RemoveVm remove && remove.deleteVolumes().isEmpty())) {
      return Map.of();
    }
    Optional<String> mountPoint =
        request instanceof VolumeRequest.CreateVolume create
            ? create.fileSystem().map(VolumeFileSystem::directory)
            : request instanceof VolumeRequest.RestoreAsNew restore
                ? restore.mountPoint()
                : Optional.empty();
    Map<NodeName, InventoryQuery> queries = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      NodeName name = node.name();
      if (node.standing() == Standing.MEMBER && !status.witnesses().contains(name)) {
        queries.put(
            name,
            new InventoryQuery(
                request.target().disk(name),
                mountPoint,
                vmQuery(request, name, author),
                request instanceof VolumeRequest.ImageRequest image
                    ? Optional.of(image)
                    : Optional.empty()));
      }
    }
    return queries;
  }

  /** Asks the leader, because this node may not have applied the latest revision yet. */
  private Optional<VmQuery> vmQuery(VolumeRequest request, NodeName node, String author)
      throws Refusal {
    if (!(request instanceof ApplyVm || request instanceof ChangeVm)) {
      return request.vmQuery();
    }
    Optional<Definitions> wanted =
        request instanceof ApplyVm apply && apply.yaml().isPresent()
            ? YamlReader.definitionsIn("cluster.yaml", apply.yaml().get())
            : ConfigLoader.recorded(ask(Endpoints.CONFIG, author).yaml());
    ManagedVolumeList state = ask(Endpoints.MANAGED_VOLUMES, author);
    return wanted.isEmpty()
        ? Optional.empty()
        : RequestedSpecs.query(
            (VolumeRequest.VmRequest) request,
            wanted.get(),
            new TypedVms(state.vms(), state.volumes()),
            node);
  }

  static Map<NodeName, CompletableFuture<ApiReply>> inventories(
      Function<ApiCall, CompletableFuture<ApiReply>> api,
      Map<NodeName, InventoryQuery> queries,
      String author) {
    Map<NodeName, CompletableFuture<ApiReply>> asked = new TreeMap<>();
    queries.forEach((node, query) ->
        asked.put(
            node,
            api.apply(ApiCall.toNode(node, Endpoints.NODE_STORAGE, query, author))
                .completeOnTimeout(
                    inventoryTimeout(), INVENTORY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)));
    return asked;
  }
}
