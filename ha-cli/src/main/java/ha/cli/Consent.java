package ha.cli;

import ha.api.ApiError.Kind;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.message.Fix;
import java.util.List;
import java.util.function.Consumer;

/**
 * Asks the user for confirmation.
 *
 * @param given true if {@code --yes} was passed
 */
public record Consent(Context context, boolean given) {
  /** True in an interactive session without JSON output. */
  public boolean canAsk() {
    return context.surroundings().inputIsTerminal()
        && context.surroundings().outputIsTerminal()
        && !context.json();
  }

  /**
   * Shows {@code consequences} and asks, unless {@code --yes} was passed.
   *
   * @throws CommandFailure if the answer is no, or the session is not interactive
   */
  public void ask(List<String> consequences, String question) {
    ask(page -> consequences.forEach(c -> page.add(Line.WARNING, c)), question);
  }

  /** Like {@link #ask(List, String)}, but the caller prints the consequences. */
  public void ask(Consumer<Page> consequences, String question) {
    if (given) {
      return;
    }
    if (!context.json()) {
      Page page = context.page();
      consequences.accept(page);
      context.print(page.gap());
    }
    if (!canAsk()) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.CONFIRMATION_REQUIRED,
          "this command needs a confirmation, but it is not running in a terminal",
          Fix.advice("review the consequences, then repeat the command with --yes"));
    }
    String answer = context.ask(question + " [y/N] ");
    if (!answer.equalsIgnoreCase("y") && !answer.equalsIgnoreCase("yes")) {
      throw new CommandFailure(
          Kind.REFUSED, CommandError.NOT_CONFIRMED, "not confirmed; nothing was changed");
    }
  }
}
