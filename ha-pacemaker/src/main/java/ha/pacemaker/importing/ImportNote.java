package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;

/**
 * A note in the import report.
 *
 * @param position the position in the imported file
 * @param text a one-sentence description
 * @param advice what to do, or empty
 */
public record ImportNote(Kind kind, SourcePosition position, String text, String advice) {
  /** How the setting was handled. */
  public enum Kind {
    /** The operator must replace it manually. */
    TO_DO,
    /** It was not imported. */
    LEFT_OUT,
    /** It was imported in a different form. */
    CHANGED,
    /** It is imported unchanged, but there is a better alternative. */
    SUGGESTION
  }

  @Override
  public String toString() {
    String where = position.line() == 0 ? "" : position + ": ";
    return where + text + (advice.isEmpty() ? "" : "; " + advice);
  }
}
