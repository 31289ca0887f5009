package ha.cli.command.drbd;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.Replica;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.host.drbd.DrbdAction;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.message.Fix;
import ha.model.outage.Elapsed;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hactl drbd resolve}: the administrator chooses which replica's data to keep. It is run on
 * both nodes, and each does its own part.
 */
@Command(
    name = "resolve",
    description =
        "Resolve a DRBD split brain by keeping the data of one node. Run it first on the node whose"
            + " changes you discard, then on the other node. If one node is permanently lost, run"
            + " it only on the remaining node. Asks for confirmation if the kept replica may lack"
            + " writes.")
public final class DrbdResolveCommand implements Callable<Integer> {
  private final Context context;

  /** The other command has already printed its JSON. */
  private boolean isStep;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(
      paramLabel = "RESOURCE",
      description = "Name of the resource in the cluster configuration.")
  private ResourceId resource = new ResourceId("none");

  @Option(
      names = "--keep",
      required = true,
      paramLabel = "NODE",
      description = "The node whose data is kept.")
  private NodeName keep = new NodeName("none");

  public DrbdResolveCommand(Context context) {
    this.context = context;
  }

  /** Runs the command as a step of another one. */
  public int keep(ResourceId volume, NodeName node, RequestRunner runner, String reason)
      throws InterruptedException {
    isStep = true;
    resource = volume;
    keep = node;
    return run(runner, reason);
  }

  @Override
  public Integer call() throws InterruptedException {
    return run(new RequestRunner(context, options), options.reason());
  }

  private int run(RequestRunner runner, String why) throws InterruptedException {
    Session session = runner.session();
    NodeName here = session.here();
    List<Replica> sides =
        Replica.lastReported(session.ask(Endpoints.ATTRIBUTES))
            .getOrDefault(resource.value(), List.of());
    Replica own = side(sides, here);
    side(sides, keep);
    if (here.equals(keep)) {
      return keepOurs(runner, own, sides, why);
    }
    if (own.isPrimary()) {
      throw refused(
          "the replica on this node is promoted. First stop the resources that use it (hactl stop)."
              + " Do not live-migrate a VM, because the VM would continue to run on the other"
              + " node's data and corrupt that data",
          "run 'hactl standby %s' to demote the replica, repeat this command, and then run 'hactl unstandby %s'"
              .formatted(here, here));
    }
    String reason = runner.requiredReason("why the data of " + here + " is discarded");
    runner.confirm(
        List.of(
            "All changes made on " + here + " since the split brain will be lost.",
            "The data of " + keep + " will overwrite these changes (" + reason + ")."),
        "Discard the changes on " + here + "?");
    Drbdadm drbdadm = new Drbdadm(context);
    drbdadm.run(DrbdAction.DISCONNECT, own.device());
    demand("connect", drbdadm.run(DrbdAction.CONNECT_AND_DISCARD_DATA, own.device()));
    context.print(
        context
            .page()
            .add(Line.GOOD, "this node will copy the data from " + keep)
            .add(
                Line.of("  "),
                Line.of("now on " + keep + ": ")
                    .plus(Tone.COMMAND, "hactl drbd resolve " + resource + " --keep " + keep)));
    return ExitCode.OK;
  }

  private int keepOurs(RequestRunner runner, Replica own, List<Replica> sides, String reason)
      throws InterruptedException {
    Session session = runner.session();
    ClusterStatus status = session.status();
    Optional<OverrideFact> mark =
        status.overrides().stream()
            .filter(fact -> fact.override().key().equals(ReplicaBehind.key(resource, keep)))
            .findFirst();
    boolean inconsistent = own.anyDiskIs("Inconsistent");
    boolean outdated = own.isOutdated() || inconsistent;
    if (own.anyDiskIs("Diskless")) {
      throw refused(
          "the disk of " + resource + " on " + keep + " has failed, so its data cannot be kept",
          "keep the data of the other node, or repair the disk and reboot " + keep);
    }
    if (outdated || mark.isPresent()) {
      requireNoBetterReplica(own, sides, inconsistent);
      List<String> loss = new ArrayList<>();
      loss.add(
          "The data on this node may be outdated. Newer writes on the other node will be lost.");
      mark.ifPresent(fact ->
          loss.add(
              "This replica was marked as outdated %s ago (%s): %s."
                  .formatted(
                      Elapsed.text(Duration.between(fact.since(), status.at())),
                      fact.since().truncatedTo(ChronoUnit.SECONDS),
                      fact.reason())));
      if (inconsistent) {
        loss.add(
            "A resynchronization was interrupted, so the volume is a mix of old and new blocks. Its"
                + " file systems may be damaged beyond repair.");
      }
      if (own.isOutdated() && own.anyDiskIs("UpToDate")) {
        loss.add("Only some disks of this replica are outdated, so they may not match each other.");
      }
      loss.add("To lose nothing, bring the other node and its disk back instead.");
      runner.confirm(loss, "Continue with the data on " + keep + "?");
    }
    String device = own.device();
    session.order(new Order.ReplicaCurrentOrder(resource, keep, reason));
    Drbdadm drbdadm = new Drbdadm(context);
    connect(drbdadm, device);
    if (outdated) {
      // Force is needed because DRBD considers this replica older. Do not demote it afterward: the
      // cluster now wants it promoted, and may already have mounted it.
      demand("primary", drbdadm.run(DrbdAction.FORCE_PRIMARY, device));
    }
    if (!isStep || !context.json()) {
      context.print(
          context
              .page()
              .add(Line.GOOD, "the data on this node is kept, and the replica is reconnecting"));
    }
    return ExitCode.OK;
  }

  private void requireNoBetterReplica(Replica own, List<Replica> sides, boolean inconsistent) {
    for (Replica other : sides) {
      if (other.equals(own)) {
        continue;
      }
      if (inconsistent && other.isUpToDate()) {
        throw refused(
            "the replica on " + keep + " is incomplete, and " + other.node() + " has all the data",
            "wait until the resynchronization has finished");
      }
      if (other.isPrimary()
          && !own.isPrimary()
          && other.peers().stream().noneMatch(Replica.Peer::isConnected)) {
        throw refused(
            "the replica on " + keep + " is outdated, and " + other.node() + " is using newer data",
            "repair the replication link; or, to discard the newer data, first run this command on "
                + other.node());
      }
    }
  }

  /** Connects only if this side is StandAlone. Otherwise the command on the peer does it. */
  private static void connect(Drbdadm drbdadm, String device) throws InterruptedException {
    if (hasGivenUp(drbdadm, device)) {
      int code = drbdadm.run(DrbdAction.CONNECT, device);
      if (hasGivenUp(drbdadm, device)) {
        demand("connect", code);
      }
    }
  }

  private static boolean hasGivenUp(Drbdadm drbdadm, String device) {
    List<String> states = drbdadm.connections(device);
    return states.isEmpty() || states.contains("StandAlone");
  }

  private Replica side(List<Replica> sides, NodeName node) {
    return sides.stream()
        .filter(s -> s.node().equals(node))
        .findFirst()
        .orElseThrow(() ->
            new CommandFailure(
                Kind.NOT_FOUND,
                CommandError.DRBD_RESOLVE_FAILED,
                node + " reports no replica of '" + resource + "'",
                Fix.hactl("drbd", "status")));
  }

  private static CommandFailure refused(String message, String remedy) {
    return new CommandFailure(
        Kind.REFUSED, CommandError.DRBD_RESOLVE_FAILED, message, Fix.advice(remedy));
  }

  private static void demand(String command, int code) {
    if (code != 0) {
      throw refused(
          "drbdadm " + command + " exited with code " + code,
          "check its output, then repeat this command");
    }
  }
}
