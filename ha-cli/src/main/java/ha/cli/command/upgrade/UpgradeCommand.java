package ha.cli.command.upgrade;

import ha.api.ClusterStatus;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.ledger.NewDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl upgrade}. */
@Command(
    name = "upgrade",
    description = {
      "Restart the daemons with the installed version, one node at a time and the leader last."
          + " Resources keep running.",
      "Also shows and turns on the new defaults that need your confirmation.",
      "Stops at the first problem and shows what to do. You can then run the command again."
    })
public final class UpgradeCommand implements Callable<Integer> {
  private static final List<String> CONSEQUENCES =
      List.of(
          "The daemons are restarted one at a time. Resources keep running, but are not monitored"
              + " and cannot fail over for the few seconds in which the daemon on their node"
              + " restarts.");

  private final Context context;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = {"-n", "--dry-run"},
      description = "Only list the nodes that would be restarted, in order, and the new defaults.")
  private boolean dryRun;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "Timeout for each step on a node (default: 3min).")
  private Duration timeout = Duration.ofMinutes(3);

  public UpgradeCommand(Context context) {
    this.context = context;
  }

  /**
   * The JSON output.
   *
   * @param done whether {@code nodes} were upgraded; false for a dry run
   * @param defaults those that were turned on, or that a dry run would turn on
   */
  record Outcome(boolean done, List<OutdatedNode> nodes, List<NewDefault> defaults) {
    Outcome {
      defaults = List.copyOf(defaults);
      nodes = List.copyOf(nodes);
    }
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    ClusterStatus status = session.status();
    List<OutdatedNode> outdated = OutdatedNode.in(status, session);
    outdated.forEach(OutdatedNode::requireRollingUpgrade);
    Optional<UnconfirmedDefaults> defaults = UnconfirmedDefaults.of(session);
    List<NewDefault> effects = defaults.map(UnconfirmedDefaults::effects).orElse(List.of());
    if (!context.json()) {
      show(outdated, effects);
    }
    boolean confirmed = true;
    if (!dryRun) {
      NodeUpgrade upgrade = new NodeUpgrade(context, session, timeout, status);
      if (outdated.isEmpty() && !effects.isEmpty()) {
        new Consent(context, yes).ask(List.of(), "Turn them on?");
      }
      upgrade(outdated, upgrade);
      confirmed = defaults.isEmpty() || defaults.get().confirm(session, upgrade);
      if (!effects.isEmpty() && !context.json()) {
        showDefaults(confirmed);
      }
    }
    if (context.json()) {
      context.printJson(new Outcome(!dryRun, outdated, confirmed ? effects : List.of()));
    }
    return ExitCode.OK;
  }

  private void showDefaults(boolean confirmed) {
    context.print(
        confirmed
            ? context.page().add(Line.GOOD, "the new defaults are on")
            : context
                .page()
                .add(
                    Line.WARNING,
                    "the new defaults stay off while a node uses the older format; repeat this"
                        + " command after its upgrade"));
  }

  private void show(List<OutdatedNode> outdated, List<NewDefault> effects) {
    Page page = context.page();
    if (outdated.isEmpty()) {
      page.add(Line.GOOD.plus("every node runs the installed version"));
    }
    for (OutdatedNode node : outdated) {

      page.add(
          Line.of(Tone.STRONG, node.node().value())
              .plus(" runs " + node.running() + ", installed version: " + node.installed()));
    }
    if (!effects.isEmpty()) {
      page.gap()
          .add(
              "The upgrade turns on these defaults. A value in your configuration overrides its"
                  + " default.");
      effects.forEach(one -> page.add(Line.WARNING, one.key() + ": " + one.effect()));
    }
    context.print(page);
  }

  private void upgrade(List<OutdatedNode> outdated, NodeUpgrade upgrade) {
    if (!outdated.isEmpty()) {
      upgrade
          .doubt()
          .ifPresent(why -> {
            throw new CommandFailure(why);
          });
      new Consent(context, yes).ask(CONSEQUENCES, "Continue?");
    }
    upgrade.tidy();
    for (OutdatedNode node : outdated) {
      long began = System.nanoTime();
      upgrade.upgrade(node);
      if (!context.json()) {
        String took = Times.precise(Duration.ofNanos(System.nanoTime() - began));
        context.print(
            context
                .page()
                .add(
                    Line.GOOD,
                    Line.of(node.node() + " runs " + node.installed())
                        .plus(Tone.FAINT, " (" + took + ")")));
      }
    }
  }
}
