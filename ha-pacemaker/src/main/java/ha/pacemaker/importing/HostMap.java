package ha.pacemaker.importing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a host map such as {@code alice:1;bob:2,3} as Pacemaker does. An entry ends at a semicolon
 * or space, and its value starts after the first colon or equals sign. Before 3.0.2, a backslash
 * escaped any character. Malformed entries are ignored.
 */
final class HostMap {
  private static final Pattern ENTRY =
      Pattern.compile("(?<![^;\\s])((?:\\\\.|[^\\\\;\\s:=])+)[:=]((?:\\\\.|[^\\\\;\\s])+)");
  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

  private HostMap() {}

  /** The values by node, in the order written. */
  static Map<String, String> read(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    Matcher entries = ENTRY.matcher(text);
    while (entries.find()) {
      values.put(plain(entries.group(1)), plain(entries.group(2)));
    }
    return values;
  }

  private static String plain(String written) {
    return ESCAPED.matcher(written).replaceAll("$1");
  }
}
