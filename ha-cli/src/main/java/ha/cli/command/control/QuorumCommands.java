package ha.cli.command.control;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.RequestError;
import ha.api.TakeoverStatus;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.status.ProblemsView;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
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
      aliases = "lead-alone",
      description =
          "Force quorum on this node after you have verified that the other node is powered off.")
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

    @Override
    public Integer call() {
      RequestRunner runner = new RequestRunner(context, options);
      ClusterStatus status = runner.session().status();
      if (status.quorum().held()) {
        throw new CommandFailure(
            Kind.REFUSED,
            RequestError.QUORUM_ALREADY_HELD,
            "the cluster already has quorum",
            Fix.hactl("status"));
      }
      List<NodeName> vouched = off.isEmpty() ? askWhichAreOff(runner, status) : List.copyOf(off);
      String names = Phrases.list(vouched);
      String reason = runner.requiredReason("how you verified that " + names + " is off");
      String late =
          status
              .quorum()
              .takeover()
              .flatMap(TakeoverStatus::possibleLoss)
              .map(loss -> " The takeover window has ended: " + loss + ".")
              .orElse("");
      runner.confirm(
          List.of(
              "The status reports: " + status.quorum().reason() + ".",
              status.answeredBy()
                  + " will become the leader and start every resource that it can run.",
              "Newer configuration or data that exists only on "
                  + names
                  + " will be ignored."
                  + late,
              "If "
                  + names
                  + " kept running after "
                  + status.answeredBy()
                  + " went down, VMs and volumes lose everything that was written since then.",
              "If "
                  + names
                  + " is still running, both nodes will write to the same disks and data will be"
                  + " lost.",
              "Later, boot "
                  + names
                  + " only while "
                  + status.answeredBy()
                  + " is running and all cables are connected. Otherwise it may start its old"
                  + " data."),
          "Are you sure that " + names + " is powered off?");
      return runner.carryOut(
          new Order.LeadAloneOrder(
              vouched, reason, Optional.of(true).filter(_ -> ignorePowerState)),
          after ->
              new Verdict(
                  after.quorum().held(),
                  after.quorum().held()
                      ? after.answeredBy() + " is the leader"
                      : "no quorum: " + after.quorum().reason()));
    }

    private List<NodeName> askWhichAreOff(RequestRunner runner, ClusterStatus status) {
      List<NodeName> waited =
          status.quorum().waiting().map(ClusterStatus.Waiting::nodes).orElse(List.of());
      String names = String.join(",", waited.stream().map(NodeName::value).toList());
      String typed =
          runner.canAsk()
              ? context.ask("Type the names of the nodes that are powered off (" + names + "): ")
              : "";
      if (waited.isEmpty() || !typed.replace(" ", "").equals(names)) {
        throw new CommandFailure(
            ApiError.of(
                    Kind.USAGE,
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
