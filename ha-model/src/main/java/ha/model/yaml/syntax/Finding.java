package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import ha.model.system.TextFile.NotText;
import java.util.Comparator;
import java.util.Locale;

/**
 * Something in a file that is wrong, or likely to be.
 *
 * @param message what was found
 * @param expected what belongs there, or empty where the message says all
 * @param fix what to write instead, or empty where none is certain
 */
public record Finding(
    Severity severity, SourcePosition position, String message, String expected, String fix)
    implements Comparable<Finding> {
  private static final Comparator<Finding> ORDER =
      Comparator.<Finding>comparingInt(finding -> finding.position().line())
          .thenComparingInt(finding -> finding.position().column())
          .thenComparing(Finding::severity)
          .thenComparing(Finding::message);

  /** Whether the file can be used all the same. */
  public enum Severity {
    ERROR,
    WARNING
  }

  /** That a file is no text. */
  public static Finding of(String file, NotText e) {
    return new Finding(
        Severity.ERROR,
        new SourcePosition(file, e.line, e.column),
        e.found,
        NotText.EXPECTED,
        NotText.FIX);
  }

  /** By place in the file. */
  @Override
  public int compareTo(Finding other) {
    return ORDER.compare(this, other);
  }

  /** {@code file:line:column: error: message; expected …; fix: …}. */
  @Override
  public String toString() {
    return position
        + ": "
        + severity.name().toLowerCase(Locale.ROOT)
        + ": "
        + message
        + (expected.isEmpty() ? "" : "; expected " + expected)
        + (fix.isEmpty() ? "" : "; fix: " + fix);
  }
}
