package ha.cli.setup;

import ha.model.definition.Definitions;
import ha.model.yaml.YamlReader;
import ha.setup.ClusterYaml;
import ha.setup.FenceMethod;
import ha.setup.FirstServer;
import ha.setup.JoinSettings;
import ha.setup.NasTieBreaker;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import ha.setup.preflight.SoftdogFence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code hactl init} for servers without a BMC. */
final class FencingOptions {
  @Option(
      names = "--fencing",
      paramLabel = "METHOD",
      description =
          "How two servers are fenced: bmc (default), outlets, or watchdog, which needs a NAS or a"
              + " witness.")
  private @Nullable FenceMethod method;

  @Option(
      names = "--allow-softdog",
      description =
          "Accept the kernel's software watchdog as a server's only fence. It fails if the kernel"
              + " hangs, so use it only for a trial.")
  private boolean allowsSoftdog;

  boolean allowsSoftdog() {
    return allowsSoftdog;
  }

  /** A single server is asked only for its BMC. */
  void checkForSingleServer() throws SetupFailure {
    if (method != null && method != FenceMethod.BMC) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "--fencing " + method.word() + " needs two servers",
          "omit it now, and use it when you add the second server");
    }
  }

  /** Refuses a method other than the one that the server already has. */
  void checkUnchanged(Definitions definitions, String server) throws SetupFailure {
    // A pair has no fence device while its watchdogs wait for the tie-breaker.
    FenceMethod configured = FenceMethod.of(definitions, server).orElse(FenceMethod.WATCHDOG);
    if (method != null && method != configured) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "--fencing %s cannot change the fence devices of a running cluster"
              .formatted(method.word()),
          "omit --fencing; to change the devices, see docs/guides/fencing/configure.md");
    }
  }

  /** Asks for the missing choices, and refuses those that cannot work on this server. */
  JoinSettings settings(
      FirstServer server,
      ClusterYaml cluster,
      Optional<NasTieBreaker> nas,
      boolean witness,
      boolean vms)
      throws SetupFailure {
    Optional<Definitions> known = YamlReader.definitionsIn("", cluster.read());
    Optional<FenceMethod> configured =
        known.flatMap(all -> FenceMethod.of(all, server.here().name()));
    SetupQuestions questions = server.questions();
    // The servers of a running pair keep their method.
    boolean isFixed =
        cluster.inForce() && known.filter(all -> all.servers().size() > 1).isPresent();
    FenceMethod chosen = configured.orElse(FenceMethod.BMC);
    if (method != null) {
      chosen = method;
    } else if (!isFixed && (vms || questions.written("fencing").isPresent())) {
      chosen = FenceMethod.ask(questions, chosen);
    }
    if (chosen != FenceMethod.WATCHDOG) {
      return new JoinSettings(chosen, Optional.empty(), allowsSoftdog, vms);
    }
    Optional<PreflightIssue> softdog =
        SoftdogFence.check(server.here().name(), server.here().watchdogs());
    if (softdog.isPresent() && !allowsSoftdog) {
      throw new SetupFailure(SoftdogFence.refusal(softdog.get()));
    }
    Optional<NasTieBreaker> share = nas;
    if (share.isEmpty() && !witness && !configured.equals(Optional.of(chosen))) {
      share = askForNas(questions);
    }
    if (share.isEmpty()
        && configured.isEmpty()
        && known.filter(all -> !all.resources().isEmpty()).isPresent()) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "a witness joins after the second server, and the running resources need fencing before"
              + " that",
          "use a NAS (--nas), switched outlets or BMCs");
    }
    return new JoinSettings(chosen, share, allowsSoftdog, vms);
  }

  private static Optional<NasTieBreaker> askForNas(SetupQuestions questions) throws SetupFailure {
    questions
        .dialogue()
        .say("Watchdogs need a NAS. Without one, the setup adds a third computer as the witness.");
    String answer = questions.askOptional("nas", "", NasTieBreaker::objection);
    if (answer.isEmpty() && questions.prepared()) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "watchdog fencing needs a NAS or a witness",
          "write 'nas' or 'witness' into the answers");
    }
    return answer.isEmpty() ? Optional.empty() : Optional.of(NasTieBreaker.on(answer));
  }
}
