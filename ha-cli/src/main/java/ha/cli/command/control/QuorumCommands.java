package ha.cli.command.control;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.drbd.DrbdResolveCommand;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.status.ProblemsView;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code hactl quorum} and {@code hactl quorum force}. */
public record QuorumCommands(Context context) {
  public CommandLine group() {
    return new CommandLine(new Show()).addSubcommand(new Force());
  }

  /** {@code hactl quorum}. */
  @Command(
      name = "quorum",
      description =
          "Show whether the cluster has quorum. Exits with code 4 if the cluster has no quorum.")
  private final class Show implements Callable<Integer> {
    @Override
    public Integer call() {
      ClusterStatus status = new Session(context).status();
      ClusterStatus.QuorumStatus quorum = status.quorum();
      context.show(
          quorum,
          page -> {
            String votes =
                quorum.votes() + " of " + quorum.total() + " votes, " + quorum.needed() + " needed";
            String leader =
                status
                    .leader()
                    .map(node -> "leader " + node + ", term " + status.term())
                    .orElse("no leader");
            Line answer =
                quorum.held() ? Line.of(Tone.GOOD, "✔ quorum") : Line.of(Tone.BAD, "✖ no quorum");
            page.add(Line.join(" · ", List.of(answer, Line.of(votes), Line.of(leader))));
            page.add("  ", "  ", Line.of(quorum.reason()));
            quorum
                .waiting()
                .ifPresent(w -> new ProblemsView(status, context::zone).waiting(page, w));
          });
      return quorum.held() ? ExitCode.OK : ExitCode.NO_QUORUM;
    }
  }

  /** {@code hactl quorum force}. */
  @Command(
      name = "force",
      description =
          "Continue on this server after you have verified that the other one is powered off. Works"
              + " in every state, and first shows what each volume can lose.")
  private final class Force implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Option(
        names = "--off",
        paramLabel = "NODE",
        split = ",",
        description =
            "Nodes that you have verified to be powered off. Must include every missing node.")
    private List<NodeName> off = new ArrayList<>();

    @Option(
        names = "--ignore-power-state",
        description =
            "Continue even if the node's fence device reports that it is powered on. If the node is"
                + " really running, data can be destroyed.")
    private boolean ignorePowerState;

    @Option(
        names = "--accept-data-loss",
        description = "Also start the volumes whose copy on this server is marked as outdated.")
    private boolean acceptDataLoss;

    @Override
    public Integer call() throws InterruptedException {
      RequestRunner runner = new RequestRunner(context, options);
      Session session = runner.session();
      ClusterStatus status = session.status();
      if (status.quorum().held() && !waitsForOwner(status)) {
        throw new CommandFailure(
            RequestError.QUORUM_ALREADY_HELD,
            "the cluster already has quorum",
            Fix.hactl("status"));
      }
      List<NodeName> vouched = off.isEmpty() ? askWhichAreOff(runner, status) : List.copyOf(off);
      String names = Phrases.list(vouched);
      String reason = runner.requiredReason("how you verified that " + names + " is off");
      runner.confirm(
          consequences(status, names, VolumeRisks.of(session, status)),
          "Are you sure that " + names + " is powered off?");
      Optional<Boolean> ignore = Optional.of(true).filter(_ -> ignorePowerState);
      int result =
          runner.carryOut(
              status.quorum().held()
                  ? new Order.FenceConfirmOrder(
                      vouched.getFirst(), reason, Optional.empty(), ignore)
                  : new Order.LeadAloneOrder(vouched, reason, ignore),
              after ->
                  new Verdict(
                      after.quorum().held(),
                      after.quorum().held()
                          ? after.answeredBy() + " is the leader"
                          : "no quorum: " + after.quorum().reason()));
      // A replica that was in use during a crash gets its mark only now.
      if (result == ExitCode.OK
          && options.waits()
          && (acceptDataLoss || (runner.canAsk() && !options.yes()))) {
        for (ResourceId volume : VolumeRisks.of(session, session.status()).outdated()) {
          new DrbdResolveCommand(context).keep(volume, status.answeredBy(), runner, reason);
        }
      }
      return result;
    }

    /** The last server can have quorum, and still wait for a fence or for newer data. */
    private boolean waitsForOwner(ClusterStatus status) {
      List<NodeStatus> others =
          status.nodes().stream()
              .filter(node ->
                  !node.name().equals(status.answeredBy())
                      && !status.witnesses().contains(node.name()))
              .toList();
      if (others.size() != 1 || !off.equals(List.of(others.getFirst().name()))) {
        return false;
      }
      NodeStatus peer = others.getFirst();
      boolean knownOff =
          peer.standing() == Standing.FENCED
              || (peer.standing() == Standing.LEFT && peer.keeps().isEmpty());
      return knownOff ? acceptDataLoss : peer.standing() != Standing.MEMBER;
    }

    private static List<String> consequences(
        ClusterStatus status, String names, VolumeRisks risks) {
      NodeName here = status.answeredBy();
      List<String> all = new ArrayList<>();
      all.add("The status reports: " + status.quorum().reason() + ".");
      all.add(here + " will become the leader and start every resource that it can run.");
      all.add("Newer configuration or data that exists only on " + names + " will be ignored.");
      all.addAll(risks.sentences(names));
      all.add(
          "If "
              + names
              + " is still running, both nodes will write to the same disks and data will be"
              + " lost.");
      all.add(
          "Later, boot "
              + names
              + " only while "
              + here
              + " is running and all cables are connected. Otherwise it may start its old data.");
      return all;
    }

    private List<NodeName> askWhichAreOff(RequestRunner runner, ClusterStatus status) {
      List<NodeName> waited =
          status.quorum().waiting().map(ClusterStatus.Waiting::nodes).orElse(List.of()).stream()
              .filter(node -> !status.witnesses().contains(node))
              .toList();
      String names = String.join(",", waited.stream().map(NodeName::value).toList());
      String typed =
          runner.canAsk()
              ? context.ask("Type the names of the nodes that are powered off (" + names + "): ")
              : "";
      if (waited.isEmpty() || !typed.replace(" ", "").equals(names)) {
        throw new CommandFailure(
            ApiError.of(
                    RequestError.OFF_NODES_REQUIRED,
                    "you must name the nodes that are powered off",
                    Fix.advice(
                        "make sure that the missing nodes are powered off, then name them with"
                            + " --off"))
                .at("", names.isEmpty() ? "" : "--off " + names));
      }
      return waited;
    }
  }
}
