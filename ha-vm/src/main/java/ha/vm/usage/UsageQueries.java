package ha.vm.usage;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.UsageMessages.ClusterUsage;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.OfUsage;
import ha.api.UsageMessages.OfVmHistory;
import ha.api.UsageMessages.UsageHistory;
import ha.api.UsageMessages.UsageMark;
import ha.api.UsageMessages.UsagePoint;
import ha.api.VmErrors;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Answers the requests for the load and its history. Any thread but the core may call. */
public final class UsageQueries {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final UsageWatch watch;
  private final ClusterApi cluster;

  public UsageQueries(UsageWatch watch, ClusterApi cluster) {
    this.watch = watch;
    this.cluster = cluster;
  }

  public NodeUsage ofNode(OfUsage query) {
    return watch.usage(query.addresses().orElse(false));
  }

  public ClusterUsage ofCluster() throws Refusal {
    ClusterStatus status = cluster.ask(Endpoints.STATUS);
    List<NodeName> online = status.onlineServers();
    SortedMap<NodeName, NodeUsage> answers =
        cluster.askEach(
            online, Endpoints.NODE_USAGE, node -> new OfUsage(node, Optional.of(true)), TIMEOUT);
    List<NodeUsage> servers = List.copyOf(answers.values());
    List<NodeName> unanswered = online.stream().filter(node -> !answers.containsKey(node)).toList();
    Definitions definitions = configuration().orElse(null);
    if (definitions == null) {
      return new ClusterUsage(servers, unanswered, Optional.empty(), Optional.empty());
    }
    ManagedVolumeList managed = cluster.ask(Endpoints.MANAGED_VOLUMES);
    return new ClusterUsage(
        servers,
        unanswered,
        status.protection().flatMap(ClusterProtection::spareMemoryBytes),
        ReservedSpace.of(definitions, managed.volumes(), managed.vms())
            .largestReplicatedDiskBytes(servers, status.servers().size()));
  }

  /** The load is also reported without a configuration. */
  private Optional<Definitions> configuration() {
    try {
      return cluster.configuration();
    } catch (Refusal e) {
      return Optional.empty();
    }
  }

  /** A viewer's request has a virtual thread, which must not wait for a disk that hangs. */
  public UsageHistory historyOfNode(OfNodeHistory query) throws IOException, InterruptedException {
    try {
      FutureTask<UsageHistory> reading = new FutureTask<>(() -> watch.history(query));
      Thread.ofPlatform().daemon().name("load-history").start(reading);
      return reading.get();
    } catch (ExecutionException e) {
      throw new IOException("cannot read the load history: " + e.getCause(), e);
    }
  }

  /** Each server has the intervals in which the VM ran there. */
  public UsageHistory historyOfVm(OfVmHistory query) throws Refusal {
    ClusterStatus status = cluster.ask(Endpoints.STATUS);
    if (status.resource(query.vm()).flatMap(ResourceStatus::vm).isEmpty()) {
      throw new Refusal(VmErrors.notFound(query.vm()));
    }
    SortedMap<NodeName, UsageHistory> parts =
        cluster.askEach(
            status.onlineServers(),
            Endpoints.NODE_USAGE_HISTORY,
            node -> new OfNodeHistory(node, Optional.of(query.vm()), query.period()),
            TIMEOUT);
    SortedMap<Instant, UsagePoint> points = new TreeMap<>();
    parts
        .values()
        .forEach(part ->
            part.points().forEach(point -> points.merge(point.at(), point, UsagePoint::plus)));
    return new UsageHistory(
        query.period().step,
        List.copyOf(points.values()),
        parts.values().stream()
            .flatMap(part -> part.marks().stream())
            .distinct()
            .sorted(Comparator.comparing(UsageMark::at))
            .toList(),
        status.servers().stream().filter(node -> !parts.containsKey(node)).toList());
  }
}
