package ha.demo;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.demo.servers.DemoDaemon;
import ha.demo.servers.DemoServers;
import ha.demo.servers.RecordAuditResult;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Turns;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.outage.Outage;
import ha.model.system.FileTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * {@code hactl demo vms}: creates VMs, migrates one, cuts a server's power, and checks the data.
 */
final class VmDemo {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DB = new ResourceId("db");
  private static final ResourceId MAIL = new ResourceId("mail");
  private static final List<ResourceId> VMS = List.of(WEB, DB, MAIL);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** {@link DemoPlan} adds the addresses and the BMCs. */
  private static final String CONFIGURATION =
      """
      cluster: {name: demo, rehearsal: "off"}
      nodes:
        alice: {links: [127.0.1.1], attributes: {%1$s: "true"}}
        bob: {links: [127.0.1.2], attributes: {%1$s: "true"}}
      """
          .formatted(VmErrors.DEMO_SERVER);

  private static final String INTRODUCTION =
      """
      Two servers, alice and bob, run highly available VMs in this demo.
        Real:       the two daemons and all their decisions, the commands, and the web console.
        Simulated:  LVM, DRBD, libvirt, the network bridges, the BMCs and the guests.
      Each guest writes numbered records to its replicated disk. Real servers and guests are slower.\
      """;

  private final Context context;
  private final DemoCluster cluster;
  private final DemoServers servers;
  private final Instant began;

  private VmDemo(Context context, DemoCluster cluster, DemoServers servers, Instant began) {
    this.context = context;
    this.cluster = cluster;
    this.servers = servers;
    this.began = began;
  }

  /** Returns true if every step has worked, no record was lost, and no VM ran twice. */
  static boolean run(Context context, boolean keep) throws IOException, InterruptedException {
    return run(context, keep, _ -> {});
  }

  /** {@code prepare} can change the simulated servers before they boot. */
  static boolean run(Context context, boolean keep, Consumer<DemoServers> prepare)
      throws IOException, InterruptedException {
    Instant began = Instant.now();
    DemoPlan plan;
    try {
      plan = DemoPlan.make(2, "the demo's configuration", CONFIGURATION);
    } catch (DemoFailed e) {
      throw new IllegalStateException(e);
    }
    DemoDirectory directory = DemoDirectory.create(plan.nodes());
    plan.write(directory);
    boolean passed;
    try (DemoServers servers =
            new DemoServers(
                plan.nodes(),
                directory::node,
                directory::socket,
                directory.root().resolve("servers.log"));
        DemoCluster cluster =
            new DemoCluster(plan, directory, DemoDaemon::command, servers::setPower)) {
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(cluster::close));
      prepare.accept(servers);
      VmDemo demo = new VmDemo(context, cluster, servers, began);
      passed = demo.play();
      if (keep) {
        demo.keepRunning();
      }
    }
    if (passed) {
      FileTree.delete(directory.root());
    }
    return passed;
  }

  private boolean play() throws InterruptedException {
    say(INTRODUCTION);
    try {
      startServers();
      createVms();
      migrate();
      cutPower();
      restorePower();
      checkRecords();
    } catch (DemoFailed e) {
      say("\nFAILED: " + e.getMessage() + ". Logs: " + cluster.directory().root());
      return false;
    }
    say(
        "\nNo record was lost, and no VM ran twice. The demo took "
            + Duration.between(began, Instant.now()).toSeconds()
            + " s.");
    return true;
  }

  private void startServers() throws InterruptedException, DemoFailed {
    title("1. Start two servers");
    servers.start();
    cluster.start();
    // hactl refuses newer options until a node has reported its version.
    cluster.await(
        "both servers are online",
        TIMEOUT,
        status ->
            isSettled(status)
                && status.nodes().stream().allMatch(node -> node.version().isPresent()));
    event("alice and bob have formed a cluster");
  }

  private void createVms() throws InterruptedException, DemoFailed {
    title("2. Create three VMs");
    for (ResourceId vm : VMS) {
      hactl(
          "vm create %s --image %s --disk 2G --start-on %s --no-wait"
              .formatted(vm, DemoServers.IMAGE, firstServer(vm)));
    }
    cluster.await(
        "the jobs have ended",
        TIMEOUT,
        _ ->
            cluster
                .jobs(ALICE)
                .filter(jobs -> jobs.stream().noneMatch(job -> job.state().isActive()))
                .isPresent());
    for (Job job : cluster.jobs(ALICE).orElseThrow(() -> new DemoFailed("alice does not answer"))) {
      if (job.state() != JobState.DONE) {
        hactl("jobs wait " + job.id()); // Prints the job's error, and fails.
      }
    }
    for (ResourceId vm : VMS) {
      awaitWrites(vm, firstServer(vm));
      event(vm + " runs on " + firstServer(vm) + ", and both servers have a replica of its disk");
    }
  }

  private static NodeName firstServer(ResourceId vm) {
    return vm.equals(MAIL) ? BOB : ALICE;
  }

  private void migrate() throws InterruptedException, DemoFailed {
    title("3. Migrate a VM live");
    migrate(WEB, BOB);
  }

  private void migrate(ResourceId vm, NodeName target) throws InterruptedException, DemoFailed {
    Instant requested = Instant.now();
    hactl("migrate " + vm + " --to " + target);
    awaitWrites(vm, target);
    awaitSettled("the migration has finished");
    if (cluster.endedOutage(ALICE, vm, requested).isPresent()) {
      throw new DemoFailed(vm + " was restarted instead of migrated");
    }
    event(vm + " runs on " + target + ", and its guest did not reboot");
    say(hactl("vm list").indent(2).stripTrailing());
  }

  private void cutPower() throws InterruptedException, DemoFailed {
    title("4. Cut the power of bob");
    Instant cut = Instant.now();
    cluster.node(BOB).losePower();
    event("bob has lost power, with web and mail; db on alice pauses its writes");
    cluster.await(
        "web has restarted", TIMEOUT, _ -> cluster.endedOutage(ALICE, WEB, cut).isPresent());
    Outage outage =
        cluster
            .endedOutage(ALICE, WEB, cut)
            .orElseThrow(() -> new DemoFailed("alice does not answer"));
    event(
        outage.detected().orElseThrow(() -> new DemoFailed("the loss of bob was not recorded")),
        "alice has detected the loss of bob");
    event(
        outage.fenced().orElseThrow(() -> new DemoFailed("bob was not fenced")),
        "alice has fenced bob: its BMC confirms that it is off");
    for (ResourceId vm : VMS) {
      awaitWrites(vm, ALICE);
    }
    event("web and mail have restarted on alice, and all guests write again");
  }

  private void restorePower() throws InterruptedException, DemoFailed {
    title("5. Bring bob back");
    cluster.node(BOB).powerOn();
    event(
        "bob boots; it may rejoin %d s after its fence, because a slow BMC could still cut its power"
            .formatted(Turns.LATENESS.toSeconds()));
    cluster.await(
        "the replicas are in sync",
        TIMEOUT,
        status -> isSettled(status) && VMS.stream().allMatch(vm -> isInSync(status, vm)));
    event("bob has rejoined, and its replicas have caught up");
    migrate(MAIL, BOB);
  }

  private void checkRecords() throws DemoFailed {
    title("6. Read the guests' records from both servers");
    List<String> problems = new ArrayList<>();
    for (RecordAuditResult result : servers.audit()) {
      problems.addAll(result.problems());
      say(
          "  %-5s %4d records written, %s"
              .formatted(
                  result.vm(),
                  result.written(),
                  result.problems().isEmpty() ? "all found on alice and on bob" : "CHECK FAILED"));
    }
    if (!problems.isEmpty()) {
      throw new DemoFailed(String.join("; ", problems));
    }
  }

  private void keepRunning() throws InterruptedException {
    say(
        "\n"
            + "The cluster keeps running. Try these commands in another terminal (in a clone, use"
            + " bin/hactl):");
    say("  export HACTL_SOCKET=" + cluster.directory().socket(ALICE));
    say("  hactl status");
    say("  hactl vm show web");
    say("  hactl vm create test --image " + DemoServers.IMAGE + " --disk 2G");
    say("  hactl migrate db --to bob");
    say("");
    cluster.hactl(context, ALICE, List.of("console"), context.out(), context.err());
    say(
        "\n"
            + "The guests have no screen or serial console. Backups and server maintenance need"
            + " real servers.");
    say("The status therefore warns about backups, and also about the missing alert recipient.");
    say("Logs and configuration: " + cluster.directory().root());
    say("To stop everything: Ctrl-C here, or kill " + ProcessHandle.current().pid());
    Thread.currentThread().join();
  }

  private void awaitSettled(String expected) throws InterruptedException, DemoFailed {
    cluster.await(expected, TIMEOUT, VmDemo::isSettled);
  }

  private static boolean isSettled(ClusterStatus status) {
    return status.leader().isPresent() && DemoCluster.allMembers(status) && status.settled();
  }

  private static boolean isInSync(ClusterStatus status, ResourceId vm) {
    return status
        .resource(vm)
        .flatMap(ResourceStatus::vm)
        .flatMap(ResourceStatus.VmStatus::replication)
        .filter(replication -> replication.state() == ResourceStatus.Redundancy.IN_SYNC)
        .isPresent();
  }

  /** Waits until the VM runs on the server, and then until its guest has written another record. */
  private void awaitWrites(ResourceId vm, NodeName server) throws InterruptedException, DemoFailed {
    cluster.await(
        vm + " runs on " + server,
        TIMEOUT,
        status -> DemoCluster.whereIs(status, vm).equals(Optional.of(server)));
    long before = servers.written(vm.value());
    cluster.await(vm + " writes to its disk", TIMEOUT, _ -> servers.written(vm.value()) > before);
  }

  /** Shows a command, runs it, and returns its output. */
  private String hactl(String arguments) throws DemoFailed {
    say("  $ hactl " + arguments);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    int code = cluster.hactl(context, ALICE, List.of(arguments.split(" ", -1)), stream, stream);
    String text = output.toString(StandardCharsets.UTF_8);
    if (code != ExitCode.OK) {
      say(text);
      throw new DemoFailed("hactl " + arguments + " exited with code " + code);
    }
    return text;
  }

  private void event(String text) {
    event(Instant.now(), text);
  }

  private void event(Instant at, String text) {
    say(
        String.format(
            Locale.ROOT, "  %5.1f s  %s", Duration.between(began, at).toMillis() / 1000.0, text));
  }

  private void title(String text) {
    say("\n== " + text);
  }

  private void say(String text) {
    context.out().println(text);
    context.out().flush();
  }
}
