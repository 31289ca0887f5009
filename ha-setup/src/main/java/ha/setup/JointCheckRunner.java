package ha.setup;

import ha.setup.JoinMessage.Show;
import ha.setup.preflight.PreflightIssue;
import java.util.List;
import java.util.Optional;

/** Shows check results on both servers, and repeats a failed check until the cause is fixed. */
record JointCheckRunner(SetupQuestions questions, JoinConnection connection) {
  /** A repeatable check. */
  interface Check {
    List<PreflightIssue> now() throws SetupFailure;
  }

  void well(String text) throws SetupFailure {
    questions.dialogue().well(text);
    connection.say(new Show(text, Optional.empty()));
  }

  private void concern(PreflightIssue concern) throws SetupFailure {
    questions.dialogue().concern(concern);
    connection.say(new Show("", Optional.of(concern)));
  }

  /**
   * Ends the attempt if a concern refuses it. For facts that the joining server sends only once:
   * checking them again would repeat the same result.
   */
  void requireNoRefusal(List<PreflightIssue> concerns) throws SetupFailure {
    Optional<PreflightIssue> refusal = PreflightIssue.refusal(concerns);
    if (refusal.isPresent()) {
      String remedy = refusal.get().remedy() + "; then run hactl join again";
      connection.say(new JoinMessage.Refused(refusal.get().cause(), remedy));
      throw new SetupFailure(refusal.get().withRemedy(remedy));
    }
  }

  /**
   * Runs a check, and shows its result.
   *
   * @param well the message to show if there is no issue
   * @throws SetupFailure if a blocking issue is not fixed
   */
  void check(String well, Check check) throws SetupFailure {
    while (true) {
      List<PreflightIssue> concerns = check.now();
      for (PreflightIssue concern : concerns) {
        concern(concern);
      }
      if (concerns.isEmpty()) {
        well(well);
      }
      Optional<PreflightIssue> refusal = PreflightIssue.refusal(concerns);
      if (refusal.isEmpty()) {
        return;
      }
      if (questions.prepared() || !questions.yes("again", "Run the check again?", true)) {
        throw new SetupFailure(refusal.get());
      }
    }
  }
}
