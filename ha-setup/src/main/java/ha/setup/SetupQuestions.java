package ha.setup;

import ha.model.key.Key;
import ha.model.key.Keys;
import ha.model.system.SecretFile;
import ha.model.yaml.PlainFile;
import ha.model.yaml.syntax.DuplicateKeys;
import ha.model.yaml.syntax.Finding;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gets the answers that {@code answers.keys} declares, from a file or from the user. An invalid
 * typed answer is asked again. An invalid answer in a file aborts the setup.
 */
public final class SetupQuestions {
  /** The questions of {@code hactl init} and {@code hactl join}. */
  public static final Map<String, Keys> TABLES = Keys.read(SetupQuestions.class, "answers.keys");

  private static final String NONE = "-";

  private final Keys keys;
  private final Dialogue dialogue;
  private final String file;
  private final Optional<PlainFile> answers;
  private @Nullable SavedAnswers saved;

  private SetupQuestions(Keys keys, Dialogue dialogue, String file, Optional<PlainFile> answers) {
    this.keys = keys;
    this.dialogue = dialogue;
    this.file = file;
    this.answers = answers;
  }

  /** Prompts the user for the answers. */
  public static SetupQuestions of(String table, Dialogue dialogue) {
    return new SetupQuestions(table(table), dialogue, "", Optional.empty());
  }

  /**
   * Takes the answers from a file.
   *
   * @throws SetupFailure if the file is invalid
   */
  public static SetupQuestions answered(String table, Dialogue dialogue, String file, String text)
      throws SetupFailure {
    PlainFile answers = new PlainFile(file, text, table(table), DuplicateKeys.AN_ERROR);
    List<Finding> findings = answers.findings();
    if (!findings.isEmpty()) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          findings.getFirst().toString(),
          "fix the problem and run the command again");
    }
    return new SetupQuestions(table(table), dialogue, file, Optional.of(answers));
  }

  private static Keys table(String name) {
    return Objects.requireNonNull(TABLES.get(name), name);
  }

  /** Saves each typed answer in {@code draft}, and proposes the answers that are already there. */
  public SetupQuestions savingTo(Path draft) {
    saved = new SavedAnswers(draft);
    return this;
  }

  /** Deletes the draft and stops saving, once the answers are in the configuration. */
  public void discardDraft() throws SetupFailure {
    if (saved != null) {
      saved.delete();
      saved = null;
    }
  }

  private String savedOr(String name, String proposal) {
    return saved == null ? proposal : saved.of(name).orElse(proposal);
  }

  public Dialogue dialogue() {
    return dialogue;
  }

  /** Whether the answers come from a file. */
  public boolean prepared() {
    return answers.isPresent();
  }

  /**
   * Gets one answer.
   *
   * @param proposal the default; if empty, the table's default is used
   * @param objection returns why an answer is invalid, or an empty string if it is valid
   */
  public String ask(String name, String proposal, UnaryOperator<String> objection)
      throws SetupFailure {
    String usual = savedOr(name, proposal.isEmpty() ? keys.get(name).usual().orElse("") : proposal);
    return ask(name, usual, usual.isEmpty() ? "" : " [" + usual + "]", objection);
  }

  /** Gets an answer that may be empty. */
  public String askOptional(String name, String proposal, UnaryOperator<String> objection)
      throws SetupFailure {
    String former = savedOr(name, proposal);
    String hint = former.isEmpty() ? " (Enter: none)" : " (-: none) [" + former + "]";
    String answer = ask(name, former, hint, a -> a.equals(NONE) ? "" : objection.apply(a));
    return answer.equals(NONE) ? "" : answer;
  }

  private String ask(String name, String usual, String hint, UnaryOperator<String> objection)
      throws SetupFailure {
    Key key = keys.get(name);
    if (answers.isPresent()) {
      String answer = answers.get().value(name).orElse(usual);
      String wrong = wrong(key, answer, objection);
      if (!wrong.isEmpty()) {
        throw new SetupFailure(
            SetupCode.ANSWER_INVALID,
            file + ": " + name + ": " + wrong,
            "write " + name + ": … into it");
      }
      return answer;
    }
    requireSomebody(name);
    String question =
        Character.toUpperCase(key.meaning().charAt(0)) + key.meaning().substring(1) + hint + ": ";
    while (true) {
      String typed = dialogue.ask(question).strip();
      String answer = typed.isEmpty() ? usual : typed;
      String wrong = wrong(key, answer, objection);
      if (wrong.isEmpty()) {
        if (saved != null) {
          saved.save(name, answer.equals(NONE) ? "" : answer);
        }
        return answer;
      }
      dialogue.concern(PreflightIssue.refuses(SetupCode.ANSWER_INVALID, wrong, ""));
    }
  }

  private static String wrong(Key key, String answer, UnaryOperator<String> objection) {
    if (answer.isEmpty() && key.required()) {
      return "an answer is needed" + (key.example().isEmpty() ? "" : ", such as " + key.example());
    }
    if (!answer.isEmpty() && key.kind().readKindly(answer).isEmpty()) {
      return "'" + answer + "' is not valid; expected " + key.kind().expected();
    }
    return objection.apply(answer);
  }

  /**
   * Gets a secret from the file that the answer {@code name} names, or from a hidden prompt.
   *
   * @param former the default; if it is empty, an answer is needed
   */
  String secret(String name, String prompt, String former) throws SetupFailure {
    if (prepared()) {
      if (!former.isEmpty() && written(name).isEmpty()) {
        return former;
      }
      Path path = Path.of(ask(name, "", SetupQuestions::needed));
      try {
        return new String(SecretFile.read(path), StandardCharsets.UTF_8);
      } catch (SecretFile.Unusable e) {
        throw new SetupFailure(
            SetupCode.SETUP_FILE_ERROR,
            String.valueOf(e.getMessage()),
            "fix the problem and run the command again");
      }
    }
    String hint = former.isEmpty() ? "" : " [as before]";
    while (true) {
      String typed = dialogue.askHidden(prompt + hint + " (input is hidden): ");
      if (!typed.isEmpty() || !former.isEmpty()) {
        return typed.isEmpty() ? former : typed;
      }
    }
  }

  /** The objection to an empty answer. */
  public static String needed(String answer) {
    return answer.isEmpty() ? "an answer is needed" : "";
  }

  /** Asks a yes-or-no question whose text is built at run time. */
  public boolean yes(String name, String question, boolean usual) throws SetupFailure {
    if (answers.isPresent()) {
      return answers.get().value(name).map(Boolean::parseBoolean).orElse(usual);
    }
    requireSomebody(name);
    while (true) {
      String typed = dialogue.ask(question + (usual ? " [Y/n] " : " [y/N] ")).strip();
      if (typed.isEmpty()) {
        return usual;
      }
      if (typed.matches("(?i)y|yes|n|no")) {
        return typed.matches("(?i)y|yes");
      }
    }
  }

  /** The value in the answer file, if any. Never prompts. */
  public Optional<String> written(String name) {
    return answers.flatMap(all -> all.value(name));
  }

  private void requireSomebody(String name) throws SetupFailure {
    if (!dialogue.canAsk()) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "'" + name + "' was not answered, and hactl cannot prompt for it without a terminal",
          "put the answers in a file and pass it with --answers");
    }
  }
}
