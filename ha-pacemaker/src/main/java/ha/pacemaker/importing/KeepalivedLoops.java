package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The parameter values for each pass of {@code ~SEQ(...)}, {@code ~SEQx(...)} and {@code
 * ~LST(...)}.
 */
final class KeepalivedLoops {
  private static final int MAX_PASSES = 10_000;
  private static final Pattern TUPLE = Pattern.compile("\\{([^{}]*)\\}");

  private KeepalivedLoops() {}

  static List<Map<String, String>> passes(SourcePosition at, String kind, String arguments) {
    return kind.equals("LST") ? list(at, arguments) : sequence(at, kind, split(arguments));
  }

  private static List<String> split(String text) {
    return Arrays.stream(text.split(",", -1)).map(String::strip).toList();
  }

  private static List<Map<String, String>> list(SourcePosition at, String arguments) {
    List<List<String>> rows =
        arguments.contains("{")
            ? TUPLE.matcher(arguments).results().map(tuple -> split(tuple.group(1))).toList()
            : split(arguments).stream().map(List::of).toList();
    if (rows.size() < 2 || rows.stream().anyMatch(row -> row.size() != rows.getFirst().size())) {
      throw new IllegalArgumentException(
          at + ": expected ~LST(NAME, VALUE, ...) or ~LST({NAME, NAME}, {VALUE, VALUE}, ...)");
    }
    List<Map<String, String>> passes = new ArrayList<>();
    for (List<String> row : rows.subList(1, rows.size())) {
      Map<String, String> values = new LinkedHashMap<>();
      for (int i = 0; i < row.size(); i++) {
        values.put(rows.getFirst().get(i), row.get(i));
      }
      passes.add(values);
    }
    return passes;
  }

  private static List<Map<String, String>> sequence(
      SourcePosition at, String kind, List<String> arguments) {
    String expected =
        at + ": expected ~SEQ(NAME, [START, [STEP,]] END) with 1 to " + MAX_PASSES + " values";
    List<Long> numbers;
    try {
      numbers = arguments.stream().skip(1).map(text -> (long) Integer.decode(text)).toList();
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(expected, e);
    }
    if (numbers.isEmpty() || numbers.size() > 3) {
      throw new IllegalArgumentException(expected);
    }
    long end = numbers.getLast();
    long start = numbers.size() > 1 ? numbers.getFirst() : end < 0 ? -1 : 1;
    long step = numbers.size() > 2 ? numbers.get(1) : end < start ? -1 : 1;
    long count = step == 0 ? 0 : Math.floorDiv(end - start, step) + 1;
    if (count < 1 || count > MAX_PASSES) {
      throw new IllegalArgumentException(expected);
    }
    List<Map<String, String>> passes = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      String value = Long.toString(start + i * step, kind.equals("SEQx") ? 16 : 10);
      passes.add(Map.of(arguments.getFirst(), value));
    }
    return passes;
  }
}
