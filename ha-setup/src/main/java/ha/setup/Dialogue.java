package ha.setup;

import ha.setup.preflight.PreflightIssue;

/** Whoever sits at the terminal, or nobody. */
public interface Dialogue {
  /** Says something that is neither good nor bad. */
  void say(String text);

  /** Says that something is well. */
  void well(String text);

  /** Says what is not. */
  void concern(PreflightIssue concern);

  /** A line to be typed as it is, by a person or a script. */
  void command(String line);

  /** Whether somebody can be asked. */
  boolean canAsk();

  /** Asks for a line; empty where only Enter was pressed. */
  String ask(String question);

  /** As {@link #ask}, without showing what is typed. */
  String askHidden(String question);
}
