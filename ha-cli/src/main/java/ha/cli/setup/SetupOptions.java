package ha.cli.setup;

import ha.model.system.TextFile;
import ha.model.yaml.NodeConfig;
import ha.setup.Dialogue;
import ha.setup.LocalHost;
import ha.setup.NewNode;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.HostPreflight;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code hactl init} and {@code hactl join} share. */
final class SetupOptions {
  @Option(
      names = "--answers",
      paramLabel = "FILE",
      description = "Read the answers from this YAML file instead of asking. Use this in scripts.")
  private @Nullable Path answers;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The daemon's configuration file (default: " + NodeConfig.USUAL_FILE + ").")
  private Path config = Path.of(NodeConfig.USUAL_FILE);

  NewNode machine() throws SetupFailure {
    return LocalHost.of(config);
  }

  SetupQuestions questions(String table, Dialogue dialogue) throws SetupFailure {
    if (answers == null) {
      SetupQuestions typed = SetupQuestions.of(table, dialogue);
      return table.equals("hactl init")
          ? typed.savingTo(config.toAbsolutePath().resolveSibling("init-answers"))
          : typed;
    }
    try {
      return SetupQuestions.answered(table, dialogue, answers.toString(), TextFile.read(answers));
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot read " + answers + ": " + e.getMessage(),
          "name another file");
    }
  }

  /** Runs the preflight checks of this host, prints their issues, and returns the host's facts. */
  static HostFacts look(NewNode machine, Dialogue dialogue, boolean addsWitness)
      throws SetupFailure {
    HostPreflight survey = machine.survey();
    report(addsWitness ? survey.concernsWithAutomaticWatchdog() : survey.concerns(), dialogue);
    return survey.facts();
  }

  /** As {@link #look}. A witness needs no watchdog, no second network and no VM software. */
  static HostFacts lookAtWitness(NewNode machine, Dialogue dialogue) throws SetupFailure {
    HostPreflight survey = machine.survey();
    var ignored = Set.of(SetupCode.WATCHDOG_UNAVAILABLE.code(), SetupCode.SINGLE_NETWORK.code());
    report(
        survey.concerns().stream()
            .filter(issue -> issue.code().filter(ignored::contains).isEmpty())
            .toList(),
        dialogue);
    return survey.facts();
  }

  private static void report(List<PreflightIssue> issues, Dialogue dialogue) throws SetupFailure {
    issues.forEach(dialogue::concern);
    Optional<PreflightIssue> refusal = PreflightIssue.refusal(issues);
    if (refusal.isPresent()) {
      throw new SetupFailure(refusal.get());
    }
  }
}
