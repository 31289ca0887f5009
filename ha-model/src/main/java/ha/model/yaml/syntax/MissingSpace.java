package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects {@code key:value}, which YAML parses as one scalar because the space is missing. */
public final class MissingSpace {
  /** Excludes URLs and agent names. */
  private static final Pattern UNSPACED =
      Pattern.compile("(?!(?:ocf|systemd|lsb|service):)([A-Za-z_][\\w.-]*):((?!//)[^\\s:].*)");

  private MissingSpace() {}

  /** The text with the space inserted, or empty if none is missing. */
  static Optional<String> mended(String text) {
    Matcher found = UNSPACED.matcher(text);
    return found.matches() ? Optional.of(found.group(1) + ": " + found.group(2)) : Optional.empty();
  }

  /** Reports an error and returns true if the key has the form {@code key:value}. */
  public static boolean told(Yaml.Entry entry, Findings findings) {
    return entry.value().isNull() && told(entry.key(), entry.position(), findings);
  }

  /** Reports an error and returns true if the text has the form {@code key:value}. */
  public static boolean told(String text, SourcePosition position, Findings findings) {
    Optional<String> mended = mended(text);
    mended.ifPresent(meant ->
        findings.error(
            FindingCode.CONFIG_SYNTAX,
            position,
            "a space is missing after the colon in '" + text + "'",
            "key: value",
            "write " + meant));
    return mended.isPresent();
  }
}
