package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.system.TextFile.NotText;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * An error or a warning about a configuration file.
 *
 * @param message what was found
 * @param expected what belongs there; may be empty
 * @param fix what to do; may be empty
 * @param code empty if an older daemon reported the finding
 */
public record Finding(
    Severity severity,
    SourcePosition position,
    String message,
    String expected,
    String fix,
    Optional<Code> code)
    implements Comparable<Finding> {
  private static final Comparator<Finding> ORDER =
      Comparator.<Finding>comparingInt(finding -> finding.position().line())
          .thenComparingInt(finding -> finding.position().column())
          .thenComparing(Finding::severity)
          .thenComparing(Finding::message);

  /** A file with only warnings can still be used. */
  public enum Severity {
    ERROR,
    WARNING
  }

  public Finding(
      Coded kind,
      Severity severity,
      SourcePosition position,
      String message,
      String expected,
      String fix) {
    this(severity, position, message, expected, fix, Optional.of(kind.code()));
  }

  /** The error for a file that is not text. */
  public static Finding of(String file, NotText e) {
    return new Finding(
        FindingCode.CONFIG_ENCODING,
        Severity.ERROR,
        new SourcePosition(file, 1, 1),
        e.found,
        NotText.EXPECTED,
        NotText.FIX);
  }

  /** Orders by position in the file. */
  @Override
  public int compareTo(Finding other) {
    return ORDER.compare(this, other);
  }

  /** {@code file:line:column: error: message; expected …; fix: … [code]}. */
  @Override
  public String toString() {
    return position
        + ": "
        + severity.name().toLowerCase(Locale.ROOT)
        + ": "
        + message
        + (expected.isEmpty() ? "" : "; expected " + expected)
        + (fix.isEmpty() ? "" : "; fix: " + fix)
        + code.map(known -> " [" + known + "]").orElse("");
  }
}
