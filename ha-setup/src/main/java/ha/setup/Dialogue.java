package ha.setup;

import ha.setup.preflight.PreflightIssue;

/** The interaction with the user. There may be no terminal. */
public interface Dialogue {
  /** Prints a neutral message. */
  void say(String text);

  /** Prints a success message. */
  void well(String text);

  /** Prints an issue. */
  void concern(PreflightIssue concern);

  /** Prints commands that a user or script must copy exactly, with their line breaks. */
  void command(String text);

  /** True in an interactive session. */
  boolean canAsk();

  /** Asks for a line; empty where only Enter was pressed. */
  String ask(String question);

  /** Like {@link #ask}, but does not echo the input. */
  String askHidden(String question);
}
