package ha.demo;

import ha.api.ClusterStatus;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.daemon.runtime.host.ScratchHost;
import ha.demo.DemoTimeline.Event;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the demo's scenario, and verifies its outcome. */
final class Demo {
  private static final Duration FORMATION = Duration.ofSeconds(90);
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private final Context context;
  private final Path home;
  private final int count;
  private final DemoFault fault;
  private final List<String> failures = new ArrayList<>();

  Demo(Context context, Path home, int count, DemoFault fault) {
    this.context = context;
    this.home = home;
    this.count = count;
    this.fault = fault;
  }

  /** Runs the demo. Returns true if the service recovered and never ran twice. */
  boolean run(boolean keep, @Nullable Path report) throws IOException, InterruptedException {
    long began = System.nanoTime();
    DemoPlan plan;
    try {
      plan = DemoPlan.make(count, home.resolve("config-examples/demo.yaml"));
    } catch (DemoFailed e) {
      context.err().println("hactl demo: " + e.getMessage());
      return false;
    }
    DemoDirectory directory = DemoDirectory.create(plan.nodes());
    plan.write(directory);
    boolean done;
    try (DemoCluster cluster =
            new DemoCluster(plan, directory, this::daemonCommand, DemoNode.PowerListener.NONE);
        ServiceClient client = new ServiceClient(DemoPlan.SERVICE_ADDRESS, plan.servicePort())) {
      Thread stop = Thread.ofPlatform().unstarted(cluster::close);
      Runtime.getRuntime().addShutdownHook(stop);
      done = tell(cluster, client, report);
      say("");
      say(
          done
              ? "Nothing was lost, and nothing ran twice. The demo took "
                  + Duration.ofNanos(System.nanoTime() - began).toSeconds()
                  + " s."
              : "FAILED: " + String.join("; ", failures) + ". Logs: " + directory.root());
      if (keep) {
        keepRunning(cluster);
      }
    }
    if (done) {
      FileTree.delete(directory.root());
    }
    return done;
  }

  private List<String> daemonCommand(Path config) {
    String options = System.getenv().getOrDefault("HAD_OPTS", "");
    return List.of(
        "env",
        "HAD_OPTS=" + options + " -D" + ScratchHost.PROPERTY + "=true",
        home.resolve("bin/had").toString(),
        "--foreground",
        "--config",
        config.toString());
  }

  private boolean tell(DemoCluster cluster, ServiceClient client, @Nullable Path report)
      throws IOException, InterruptedException {
    Optional<DemoTimeline> timeline = Optional.empty();
    try {
      comeUp(cluster, client);
      moveLive(cluster);
      standby(cluster);
      timeline = Optional.of(lose(cluster, client));
      rejoin(cluster, timeline.get());
    } catch (DemoFailed e) {
      failures.add(e.getMessage());
    }
    int doubles = cluster.directory().sharedLines("double-starts").size();
    if (doubles > 0) {
      failures.add(doubles + " double starts");
    }
    if (report != null) {
      write(report, timeline, client, doubles);
    }
    return failures.isEmpty();
  }

  // ---- the chapters --------------------------------------------------------------------------

  private void comeUp(DemoCluster cluster, ServiceClient client)
      throws InterruptedException, DemoFailed {
    title(count + " nodes start, each with its own daemon, two links and a BMC");
    long began = System.nanoTime();
    cluster.start();
    cluster.await(
        "all nodes are members and the resource 'web' is running",
        FORMATION,
        DemoCluster::isHealthy);
    await(client::isAnswering, "web is not responding");
    say("  up after " + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
    hactl(cluster, cluster.anyAnswering(), "status");
  }

  private void moveLive(DemoCluster cluster) throws InterruptedException, DemoFailed {
    title("A simulated virtual machine is migrated live");
    ClusterStatus status = status(cluster);
    NodeName from =
        DemoCluster.whereIs(status, DemoPlan.VM)
            .orElseThrow(() -> new DemoFailed("the resource 'vm' is not running"));
    NodeName to =
        cluster.plan().nodes().stream().filter(n -> !n.equals(from)).findFirst().orElseThrow();
    hactl(cluster, cluster.anyAnswering(), "migrate", "vm", "--to", to.value());
    cluster.await(
        "vm is on " + to,
        RECOVERY,
        s -> DemoCluster.whereIs(s, DemoPlan.VM).equals(Optional.of(to)));
  }

  private void standby(DemoCluster cluster) throws InterruptedException, DemoFailed {
    NodeName node = cluster.plan().nodes().getLast();
    title(node + " goes into standby for maintenance, and comes back");
    NodeName asked = cluster.anyAnswering();
    hactl(cluster, asked, "standby", node.value(), "--reason", "demo", "--yes");
    ClusterStatus empty =
        cluster.await("the cluster has settled", RECOVERY, ClusterStatus::settled);
    if (DemoCluster.whereIs(empty, DemoPlan.WEB).equals(Optional.of(node))) {
      throw new DemoFailed("the resource 'web' still runs on " + node + ", which is in standby");
    }
    hactl(cluster, asked, "unstandby", node.value());
    cluster.await("the cluster is healthy again", RECOVERY, DemoCluster::isHealthy);
  }

  private DemoTimeline lose(DemoCluster cluster, ServiceClient client)
      throws IOException, InterruptedException, DemoFailed {
    await(client::isAnswering, "web is not responding");
    NodeName victim =
        DemoCluster.whereIs(status(cluster), DemoPlan.WEB)
            .orElseThrow(() -> new DemoFailed("the resource 'web' is not running"));
    title(fault.title() + " on " + victim + ", which runs the resource 'web'");
    Instant struck = Instant.now();
    DemoTimeline timeline = new DemoTimeline(struck);
    cluster.node(victim).strike(fault);
    timeline.add(struck, fault.event(), victim.value());
    ClusterStatus after =
        cluster.await(
            "the resource 'web' runs on another node",
            RECOVERY,
            s -> DemoCluster.whereIs(s, DemoPlan.WEB).filter(n -> !n.equals(victim)).isPresent());
    await(
        () -> client.firstAfterGap().filter(struck::isBefore).isPresent(),
        "web did not respond after the failover");
    timeline.add(client.lastBeforeGap(), "last answer", victim.value());
    timeline.add(client.firstAfterGap(), "first answer again", "");
    collect(cluster, after.answeredBy(), struck, timeline);
    show(timeline);
    return timeline;
  }

  /** Detection, fencing and start, as the survivors recorded them. */
  private void collect(DemoCluster cluster, NodeName asked, Instant since, DemoTimeline timeline)
      throws InterruptedException, DemoFailed {
    await(
        () -> cluster.endedOutage(asked, DemoPlan.WEB, since).isPresent(),
        "the cluster did not record the outage of the resource 'web'");
    cluster
        .endedOutage(asked, DemoPlan.WEB, since)
        .ifPresent(outage -> {
          timeline.add(outage.detected(), "detected", outage.node().value());
          timeline.add(outage.fenced(), "fenced (off confirmed)", outage.node().value());
          timeline.add(
              outage.ended(), "started", outage.resumedOn().map(NodeName::value).orElse(""));
        });
  }

  private void rejoin(DemoCluster cluster, DemoTimeline timeline)
      throws InterruptedException, DemoFailed {
    ClusterStatus whole = cluster.await("the lost node is back", FORMATION, DemoCluster::isHealthy);
    timeline.add(Instant.now(), "all nodes members again", "");
    say(
        "  all nodes are members again after "
            + timeline.find("all nodes members").map(Event::ms).orElse(0L)
            + " ms");
    title("The cluster is healthy again");
    hactl(cluster, whole.answeredBy(), "status");
  }

  // ---- helpers -------------------------------------------------------------------------------

  private ClusterStatus status(DemoCluster cluster) throws InterruptedException, DemoFailed {
    return cluster.await("a node answers", RECOVERY, s -> s.leader().isPresent());
  }

  private static void await(BooleanSupplier done, String otherwise)
      throws InterruptedException, DemoFailed {
    long end = System.nanoTime() + RECOVERY.toNanos();
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new DemoFailed(otherwise);
      }
      Thread.sleep(5);
    }
  }

  /** Runs a command as a user would, and shows it. */
  private void hactl(DemoCluster cluster, NodeName asked, String... arguments) throws DemoFailed {
    say("  $ hactl " + String.join(" ", arguments));
    int code = cluster.hactl(context, asked, List.of(arguments), context.out(), context.err());
    if (code != ExitCode.OK) {
      throw new DemoFailed("hactl " + String.join(" ", arguments) + " exited with code " + code);
    }
  }

  private void show(DemoTimeline timeline) {
    say("");
    for (Event event : timeline.events()) {
      say(String.format("  %6d ms  %-24s %s", event.ms(), event.what(), event.node()));
    }
    say("");
  }

  private void write(
      Path report, Optional<DemoTimeline> timeline, ServiceClient client, int doubles)
      throws IOException {
    long gap =
        client.firstAfterGap().isPresent() && client.lastBeforeGap().isPresent()
            ? Duration.between(client.lastBeforeGap().get(), client.firstAfterGap().get())
                .toMillis()
            : -1;
    List<Event> events = timeline.map(DemoTimeline::events).orElse(List.of());
    Files.writeString(
        report,
        Json.pretty(new DemoTimeline.Report(count, events, gap, doubles, failures.isEmpty()))
            + "\n");
  }

  private void keepRunning(DemoCluster cluster) throws InterruptedException {
    say("");
    say(
        "The cluster keeps running. Try these commands in another terminal (in a clone, use"
            + " bin/hactl):");
    for (NodeName node : cluster.plan().nodes()) {
      say("  hactl --socket " + cluster.directory().socket(node) + " status");
    }
    say("  curl http://" + DemoPlan.SERVICE_ADDRESS + ":" + cluster.plan().servicePort() + "/");
    say("To get a one-time login link for the web console:");
    say(
        "  hactl --socket "
            + cluster.directory().socket(cluster.plan().nodes().getFirst())
            + " console");
    say("Logs and configuration: " + cluster.directory().root());
    say("To stop everything: Ctrl-C here, or kill " + ProcessHandle.current().pid());
    Thread.currentThread().join();
  }

  private void title(String text) {
    say("");
    say("== " + text);
  }

  private void say(String line) {
    context.out().println(line);
    context.out().flush();
  }
}
