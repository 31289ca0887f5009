package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VmResizeRequest;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.json.Json;
import ha.model.snapshot.Standing;
import ha.model.volume.VolumeFileSystem;
import ha.storage.host.HostInspector;
import ha.storage.host.StorageHost;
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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Answers the requests about jobs that wait for disks or for other nodes. Any thread may call. */
public final class JobRequests {
  /** Shorter than the time for which a caller waits for the whole request. */
  private static final Duration INVENTORY_TIMEOUT = Duration.ofSeconds(35);

  private static final int MAX_SUBMISSIONS = 5;

  private final NodeName self;
  private final StorageHost host;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private volatile Optional<Definitions> definitions = Optional.empty();

  JobRequests(NodeName self, StorageHost host, Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.host = host;
    this.api = api;
  }

  void use(Definitions current) {
    definitions = Optional.of(current);
  }

  public static boolean takes(ApiCall call) {
    return call.isTo(Endpoints.START_JOB)
        || call.isTo(Endpoints.NODE_STORAGE)
        || call.isTo(Endpoints.PLAN_VM_RESIZE);
  }

  public ApiReply answer(ApiCall call) {
    try {
      if (call.isTo(Endpoints.PLAN_VM_RESIZE)) {
        return ApiReply.ok(
            new VmResizePlanner(api, call.author()).plan(call.read(VmResizeRequest.class)));
      }
      return call.isTo(Endpoints.START_JOB)
          ? start(call.read(JobRequest.class), call.author())
          : ApiReply.ok(
              new HostInspector(host)
                  .inventory(self, addresses(), call.read(InventoryQuery.class)));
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
    ApiReply status = api.apply(ApiCall.to(Endpoints.STATUS, "", author)).join();
    if (!status.succeeded()) {
      return status;
    }
    List<HostInventory> hosts = new ArrayList<>();
    SortedMap<NodeName, String> unanswered = new TreeMap<>();
    inventories(request.request(), status.read(ClusterStatus.class), author)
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

  private Map<NodeName, CompletableFuture<ApiReply>> inventories(
      VolumeRequest request, ClusterStatus status, String author) {
    Optional<String> mountPoint =
        request instanceof VolumeRequest.CreateVolume create
            ? create.fileSystem().map(VolumeFileSystem::directory)
            : Optional.empty();

    ApiReply silent =
        ApiReply.failed(
            ApiError.Kind.TIMED_OUT,
            RequestError.DAEMON_TIMEOUT,
            "LVM or DRBD did not answer in time");
    Map<NodeName, CompletableFuture<ApiReply>> asked = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      NodeName name = node.name();
      if (node.standing() == Standing.MEMBER
          && !status.witnesses().contains(name)
          && !(request instanceof VolumeRequest.ScheduleVerify)) {
        ApiCall call =
            ApiCall.toNode(
                name,
                Endpoints.NODE_STORAGE,
                new InventoryQuery(request.target().disk(name), mountPoint, request.vmQuery()),
                author);
        asked.put(
            name,
            api.apply(call)
                .completeOnTimeout(silent, INVENTORY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
      }
    }
    return asked;
  }
}
