package ha.cli.command.control;
import ha.cli.command.support.Verdict;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.RequestOptions;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Order;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.status.ProblemsView;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Whether this node may act, and the way out if the others do not come. */
public record QuorumCommands(Context context) {
  public CommandLine group() {
    return new CommandLine(new Show()).addSubcommand(new LeadAlone());
  }

  /** {@code hactl quorum}. */
  @Command(
      name = "quorum",
      description = "Shows whether this node may act, and why (exits with 4 if not).")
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
                    .map(node -> "led by " + node + ", term " + status.term())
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

  /** {@code hactl quorum lead-alone}. */
  @Command(
      name = "lead-alone",
      description = "Lets this node lead without quorum, on your word that the others are off.")
  private final class LeadAlone implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Option(
        names = "--off",
        paramLabel = "NODE",
        split = ",",
        description = "The nodes that you have seen to be off: all that are waited for.")
    private List<NodeName> off = new ArrayList<>();

    @Override
    public Integer call() {
      RequestRunner runner = new RequestRunner(context, options);
      ClusterStatus status = runner.session().status();
      if (status.quorum().held()) {
        throw new CommandFailure(
            Kind.REFUSED, "there is quorum; nobody needs to lead alone", "hactl status");
      }
      List<NodeName> vouched = off.isEmpty() ? askWhichAreOff(runner, status) : List.copyOf(off);
      String names = Phrases.list(vouched);
      String reason = runner.requiredReason("how you made sure that " + names + " is off");
      runner.confirm(
          List.of(
              status.answeredBy() + " leads alone and starts everything that it can.",
              "Whatever only " + names + " knows (newer definitions, newer data) is passed over.",
              "If " + names + " still runs, both sides write to the same disks and data is lost."),
          "Is " + names + " certainly off?");
      return runner.carryOut(
          new Order.LeadAloneOrder(vouched, reason),
          after ->
              new Verdict(
                  after.quorum().held(),
                  after.quorum().held()
                      ? after.answeredBy() + " leads"
                      : "no quorum: " + after.quorum().reason()));
    }

    private List<NodeName> askWhichAreOff(RequestRunner runner, ClusterStatus status) {
      List<NodeName> waited =
          status.quorum().waiting().map(ClusterStatus.Waiting::nodes).orElse(List.of());
      String names = String.join(",", waited.stream().map(NodeName::value).toList());
      String typed =
          runner.canAsk()
              ? context.ask("Type the names of the nodes that are off (" + names + "): ")
              : "";
      if (waited.isEmpty() || !typed.replace(" ", "").equals(names)) {
        throw new CommandFailure(
            Kind.USAGE,
            "the nodes that are off must be named",
            "",
            names.isEmpty() ? "" : "--off " + names,
            "make sure that they are off, then name them");
      }
      return waited;
    }
  }
}
