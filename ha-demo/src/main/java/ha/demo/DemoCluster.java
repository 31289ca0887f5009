package ha.demo;

import ha.api.ApiClient;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.OutageReport;
import ha.api.Queries;
import ha.api.ResourceStatus;
import ha.cli.Context;
import ha.cli.Hactl;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.outage.Outage;
import ha.model.snapshot.Standing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Starts and queries the nodes of a demo. */
final class DemoCluster implements AutoCloseable {
  private static final Duration CALL = Duration.ofSeconds(3);

  private final DemoPlan plan;
  private final DemoDirectory directory;
  private final Map<NodeName, DemoNode> nodes = new LinkedHashMap<>();

  /** {@code daemonCommand} gives the command line for a {@code had.yaml}. */
  DemoCluster(
      DemoPlan plan,
      DemoDirectory directory,
      Function<Path, List<String>> daemonCommand,
      DemoNode.PowerListener listener)
      throws IOException {
    this.plan = plan;
    this.directory = directory;
    for (NodeName name : plan.nodes()) {
      InetSocketAddress bmc =
          new InetSocketAddress(InetAddress.ofLiteral(plan.bmcAddress(name)), plan.bmcPort());
      nodes.put(
          name,
          new DemoNode(
              name, directory, daemonCommand.apply(directory.config(name)), listener, bmc));
    }
  }

  void start() {
    nodes.values().forEach(DemoNode::begin);
  }

  DemoNode node(NodeName name) {
    return Optional.ofNullable(nodes.get(name)).orElseThrow();
  }

  DemoDirectory directory() {
    return directory;
  }

  DemoPlan plan() {
    return plan;
  }

  /** A node whose daemon runs and answers. */
  NodeName anyAnswering() {
    return nodes.values().stream()
        .filter(DemoNode::daemonIsAlive)
        .map(DemoNode::name)
        .filter(name -> status(name).isPresent())
        .findFirst()
        .orElse(plan.nodes().getFirst());
  }

  Optional<ClusterStatus> status(NodeName askedNode) {
    return new ApiClient(directory.socket(askedNode), CALL)
        .call(Endpoints.STATUS, new Queries.All())
        .done();
  }

  /**
   * Waits until the status of some node matches.
   *
   * @throws DemoFailed on timeout
   */
  ClusterStatus await(String what, Duration timeout, Predicate<ClusterStatus> wanted)
      throws InterruptedException, DemoFailed {
    long end = System.nanoTime() + timeout.toNanos();
    Optional<ClusterStatus> last = Optional.empty();
    while (System.nanoTime() - end < 0) {
      for (DemoNode node : nodes.values()) {
        if (node.daemonIsAlive()) {
          Optional<ClusterStatus> seen = status(node.name());
          if (seen.isPresent() && wanted.test(seen.get())) {
            return seen.get();
          }
          last = seen;
        }
      }
      Thread.sleep(50);
    }
    throw new DemoFailed(
        "waited "
            + timeout.toSeconds()
            + " s without success; expected: "
            + what
            + last.map(s -> "; problems: " + s.problems()).orElse(""));
  }

  static boolean allMembers(ClusterStatus status) {
    return status.nodes().stream().map(NodeStatus::standing).allMatch(s -> s == Standing.MEMBER);
  }

  static boolean isHealthy(ClusterStatus status) {
    return allMembers(status) && status.settled() && whereIs(status, DemoPlan.WEB).isPresent();
  }

  /** Node on which a resource (its promoted instance where there is one) is active. */
  static Optional<NodeName> whereIs(ClusterStatus status, ResourceId resource) {
    Optional<NodeName> active = Optional.empty();
    for (ResourceStatus each : status.allResources()) {
      for (ResourceStatus.Instance instance : each.instances()) {
        if (each.id().equals(resource) || instance.id().base().equals(resource.value())) {
          switch (instance.state()) {
            case PROMOTED -> {
              return instance.node();
            }
            case STARTED, UNPROMOTED -> active = active.or(instance::node);
            case STOPPED, FAILED, UNKNOWN -> {}
          }
        }
      }
    }
    return active;
  }

  /** Runs {@code hactl} against one node, and returns its exit code. */
  int hactl(
      Context context, NodeName asked, List<String> arguments, PrintStream out, PrintStream err) {
    Map<String, String> environment = new TreeMap<>(context.environment());
    environment.put("HACTL_SOCKET", directory.socket(asked).toString());
    return Hactl.run(
        arguments,
        new ByteArrayInputStream(new byte[0]),
        out,
        err,
        environment,
        context.surroundings());
  }

  /** Empty if the node does not answer. */
  Optional<List<Job>> jobs(NodeName asked) {
    return new ApiClient(directory.socket(asked), CALL)
        .call(Endpoints.JOBS, new Queries.All())
        .done()
        .map(list -> list.jobs());
  }

  /** The first outage of a service since a moment, once it has ended. */
  Optional<Outage> endedOutage(NodeName asked, ResourceId service, Instant since) {
    Queries.OfOutages query = new Queries.OfOutages(Optional.of(service), Optional.of(since));
    return new ApiClient(directory.socket(asked), CALL)
        .call(Endpoints.OUTAGES, query).done().stream()
            .flatMap(report -> report.outages().stream())
            .map(OutageReport.Item::outage)
            .filter(outage -> !outage.ongoing())
            .findFirst();
  }

  @Override
  public void close() {
    nodes.values().parallelStream().forEach(DemoNode::close);
  }
}
