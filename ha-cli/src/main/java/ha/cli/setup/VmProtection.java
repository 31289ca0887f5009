package ha.cli.setup;

import ha.api.Endpoints;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.NfsShare;
import ha.model.Phrases;
import ha.model.backup.RepositoryAddress;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology;
import ha.setup.Dialogue;
import ha.setup.NasTieBreaker;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of {@code hactl init --vms} that need a running cluster. Each one runs an ordinary
 * command, and asks nothing if it is already set up.
 */
final class VmProtection {
  private static final int MAX_ATTEMPTS = 3;

  private final Context context;
  private final SetupQuestions questions;
  private final Dialogue dialogue;
  private Optional<NfsShare> share;
  private boolean nasSkipped;
  private boolean failed;
  private boolean drilled;

  // After a failed test mail, the previous answers are proposed.
  private String to = "";
  private String server = "";
  private String user = "";

  private interface SetupPart {
    void run() throws SetupFailure;
  }

  VmProtection(Context context, SetupQuestions questions, Optional<NfsShare> share) {
    this.context = context;
    this.questions = questions;
    this.dialogue = questions.dialogue();
    this.share = share;
  }

  void addTieBreaker(TieBreakerSetup setup) throws SetupFailure {
    if (!lacksTieBreaker()) {
      return;
    }
    attempt(() -> {
      Optional<NfsShare> nas =
          nas(
              "With a NAS, VMs also fail over if a server loses power together with its fence"
                  + " device. It can store the backups too.");
      if (nas.isPresent()) {
        setup.useNas(NasTieBreaker.on(nas.get().toString()));
      }
    });
  }

  /** A failed test of a server's fence devices. */
  record FailedFenceTest(String server, int exitCode) {}

  /** Returns the exit code. */
  int finish(Optional<FailedFenceTest> failedTest) throws SetupFailure {
    if (definitions().backup().isEmpty()) {
      attempt(this::backups);
    }
    if (definitions().alerts().isEmpty()) {
      attempt(this::alerts);
    }
    if (!hasLogin()) {
      attempt(this::consoleLogin);
    }
    summarize(failedTest);
    if (failedTest.isPresent()) {
      return failedTest.get().exitCode();
    }
    // This is last, because the drill powers off this server too.
    if (definitions().servers().size() == 2
        && questions.yes("drill", "Test migration and failover with a temporary VM now?", false)) {
      List<String> drill = questions.prepared() ? List.of("drill", "--yes") : List.of("drill");
      drilled = true;
      failed |= NestedCommand.run(context, drill) != ExitCode.OK;
    }
    return failed ? ExitCode.FAILED : ExitCode.OK;
  }

  /** The drill tests the fencing of both servers. */
  boolean hasRunDrill() {
    return drilled;
  }

  /** A person can correct the answers. A script goes on with the next part. */
  private void attempt(SetupPart part) throws SetupFailure {
    questions.discardDraft();
    for (int left = questions.prepared() || !dialogue.canAsk() ? 1 : MAX_ATTEMPTS;
        left > 0;
        left--) {
      try {
        part.run();
        return;
      } catch (SetupFailure e) {
        dialogue.concern(e.issue());
        share = Optional.empty();
      }
    }
    failed = true;
  }

  private Optional<NfsShare> nas(String purpose) throws SetupFailure {
    if (share.isEmpty()) {
      share =
          definitions().fenceDevices().values().stream()
              .flatMap(device -> device.nfsShare().stream())
              .findFirst();
    }
    if (share.isEmpty() && !nasSkipped) {
      dialogue.say(purpose);
      share = NfsShare.parse(questions.askOptional("nas", "", NasTieBreaker::objection));
      nasSkipped = share.isEmpty();
    }
    return share;
  }

  private void backups() throws SetupFailure {
    Optional<NfsShare> nas = nas("A NAS can store nightly backups of the VMs.");
    Optional<String> password = questions.written("backup-password-file");
    if (nas.isEmpty()
        || !(questions.prepared()
            ? password.isPresent()
            : questions.yes("backups", "Store nightly backups on " + nas.get() + "?", true))) {
      return;
    }
    List<String> words =
        new ArrayList<>(List.of("vm", "backup", "setup", RepositoryAddress.on(nas.get()).text()));
    password.ifPresentOrElse(
        file -> words.addAll(List.of("--password-file=" + file, "--password-saved")),
        () ->
            dialogue.say("The backups are encrypted. Choose a password of at least 8 characters."));
    run("the backups", words);
  }

  private void alerts() throws SetupFailure {
    to = questions.askOptional("mail-to", to, _ -> "");
    if (to.isEmpty()) {
      return;
    }
    server = questions.ask("smtp-server", server, SetupQuestions::needed);
    user = questions.askOptional("smtp-user", user, _ -> "");
    List<String> words =
        new ArrayList<>(List.of("alerts", "setup", "--to=" + to, "--smtp=" + server));
    if (!user.isEmpty()) {
      words.add("--user=" + user);
      if (questions.prepared()) {
        words.add(
            "--password-file=" + questions.ask("smtp-password-file", "", SetupQuestions::needed));
      }
    }
    run("the alerts", words);
  }

  private void consoleLogin() throws SetupFailure {
    String name = questions.askOptional("console-login", "", _ -> "");
    if (!name.isEmpty()) {
      run("the web console", List.of("console", "--enable"));
      run(
          "the console login",
          List.of("token", "create", "--role=admin", "--expires=365d", "--", name));
    }
  }

  private void run(String subject, List<String> words) throws SetupFailure {
    if (NestedCommand.run(context, words) != ExitCode.OK) {
      throw new SetupFailure(SetupCode.SETUP_PART_FAILED, subject + " could not be set up", "");
    }
  }

  private void summarize(Optional<FailedFenceTest> failedTest) {
    boolean passed = failedTest.isEmpty();
    Definitions definitions = definitions();
    List<String> missing =
        Stream.of(
                definitions.servers().size() < 2 ? "a second server" : "",
                lacksTieBreaker() ? "a NAS or a witness" : "",
                definitions.backup().isEmpty() ? "backups" : "",
                definitions.alerts().isEmpty() ? "alerts" : "",
                hasLogin() ? "" : "a console login")
            .filter(part -> !part.isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      warn("The cluster still lacks " + Phrases.all(missing), "to add them, run: hactl init --vms");
    } else if (passed) {
      dialogue.well("Fencing, backups, alerts and a console login are configured");
    }
    if (passed && !new Session(context).status().problems().isEmpty()) {
      warn("The cluster has problems", "to see them, run: hactl status");
    } else if (passed) {
      dialogue.say("To create a VM, use the web console or: hactl vm create NAME --image FILE");
    } else {
      warn(
          "A check of the cluster has failed, so a failover may not work",
          "fix the cause shown above; then run: hactl fence test "
              + failedTest.orElseThrow().server()
              + " --power-cycle");
    }
  }

  private void warn(String cause, String remedy) {
    dialogue.concern(
        new PreflightIssue(Optional.empty(), PreflightIssue.Severity.WARNS, cause, remedy));
  }

  private boolean lacksTieBreaker() {
    Definitions definitions = definitions();
    return PairTopology.isPair(definitions)
        && PairTopology.fallback(definitions) == PairTopology.Fallback.NONE;
  }

  private boolean hasLogin() {
    var tokens = new Session(context).ask(Endpoints.TOKENS);
    return tokens.consoleEnabled() && !tokens.tokens().isEmpty();
  }

  private Definitions definitions() {
    return new Session(context).definitions();
  }
}
