package ha.host;

import ha.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Operations on command lines and on output. */
public final class ToolText {
  private ToolText() {}

  public static List<String> concat(List<String> first, String... rest) {
    return concat(first, List.of(rest));
  }

  public static List<String> concat(List<String> first, List<String> rest) {
    return Stream.concat(first.stream(), rest.stream()).toList();
  }

  /** The lines that are not blank, without their indentation. */
  public static List<String> lines(String output) {
    return output.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** The first group of each match. */
  public static Stream<String> found(Pattern pattern, String output) {
    return pattern.matcher(output).results().map(match -> match.group(1));
  }

  /** The number in the line {@code KEY: NUMBER}. */
  public static Optional<Long> number(String output, String key) {
    return found(Pattern.compile("(?m)^" + key + " *: *(\\d{1,16})\\b"), output)
        .findFirst()
        .map(Long::valueOf);
  }

  /** Reads a tool's JSON. Some tools print notes before it. */
  public static <T> T json(String output, Class<T> type) {
    return Json.read(output.substring(Math.max(0, output.indexOf('{'))), type);
  }
}
