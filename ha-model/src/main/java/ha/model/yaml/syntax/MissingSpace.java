package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows {@code key:value}, which YAML takes for one word because no space follows the colon. */
public final class MissingSpace {
  /** Not addresses of the web, nor agents' names. */
  private static final Pattern UNSPACED =
      Pattern.compile("(?!(?:ocf|systemd|lsb|service):)([A-Za-z_][\\w.-]*):((?!//)[^\\s:].*)");

  private MissingSpace() {}

  /** The text with its space, or empty where none is missing. */
  static Optional<String> mended(String text) {
    Matcher found = UNSPACED.matcher(text);
    return found.matches() ? Optional.of(found.group(1) + ": " + found.group(2)) : Optional.empty();
  }

  /** Whether a key is one with its value; if so, after a finding. */
  public static boolean told(Yaml.Entry entry, Findings findings) {
    return entry.value().isNull() && told(entry.key(), entry.position(), findings);
  }

  /** Whether a text is a key with its value; if so, after a finding. */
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
