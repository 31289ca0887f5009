package ha.model.vm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of an xl configuration, in the syntax of xl.cfg(5). This reader is more tolerant
 * than {@code xl}, which has the last word.
 *
 * @param tokens of each key's final value: words, strings without their quotes, and brackets
 * @param errorLine the first line that could not be read, from 1
 */
public record XlSettings(SortedMap<String, List<String>> tokens, Optional<Integer> errorLine) {
  private static final Pattern TOKEN =
      Pattern.compile(
          "#[^\\n]*+|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'|[\\w.]++|\\+=|\\n|\\S");
  private static final Pattern WORD = Pattern.compile("[\\w.]+");

  public static XlSettings read(String text) {
    SortedMap<String, List<String>> settings = new TreeMap<>();
    Optional<Integer> error = Optional.empty();
    List<String> statement = new ArrayList<>();
    int line = 1;
    int firstLine = 1;
    int depth = 0;
    for (Matcher matcher = TOKEN.matcher(text + "\n"); matcher.find(); ) {
      String token = matcher.group();
      line += token.equals("\n") ? 1 : 0;
      if (depth <= 0 && (token.equals("\n") || token.equals(";"))) {
        if (!statement.isEmpty() && !assign(statement, settings) && error.isEmpty()) {
          error = Optional.of(firstLine);
        }
        statement.clear();
        firstLine = line;
        depth = 0;
      } else if (!token.startsWith("#") && !token.equals("\n")) {
        depth += token.equals("[") ? 1 : token.equals("]") ? -1 : 0;
        statement.add(token);
      }
    }
    return new XlSettings(settings, depth > 0 && error.isEmpty() ? Optional.of(firstLine) : error);
  }

  private static boolean assign(List<String> statement, Map<String, List<String>> settings) {
    if (statement.size() < 3 || !List.of("=", "+=").contains(statement.get(1))) {
      return false;
    }
    List<String> value = new ArrayList<>();
    boolean afterItem = false;
    for (String token : statement.subList(2, statement.size())) {
      boolean quoted = token.length() > 1 && (token.startsWith("'") || token.startsWith("\""));
      boolean item = quoted || WORD.matcher(token).matches();
      if (item ? afterItem : !"[,]".contains(token)) {
        return false;
      }
      if (!token.equals(",")) {
        value.add(quoted ? token.substring(1, token.length() - 1) : token);
      }
      afterItem = item;
    }
    if (value.isEmpty()) {
      return false;
    }
    List<String> earlier = settings.get(statement.getFirst());
    if (earlier == null || statement.get(1).equals("=")) {
      settings.put(statement.getFirst(), value);
    } else if (value.size() == 1) {
      earlier.add(earlier.removeLast() + value.getFirst());
    } else {
      earlier.removeLast();
      earlier.addAll(value.subList(1, value.size()));
    }
    return true;
  }

  /** Empty if the key is not set, or is a list. */
  public Optional<String> value(String key) {
    return Optional.ofNullable(tokens.get(key)).filter(all -> all.size() == 1).map(List::getFirst);
  }

  /** The assignment of a key that is set. xl reads a quoted number like a plain one. */
  public String statement(String key) {
    StringBuilder text = new StringBuilder(key + " = ");
    boolean afterItem = false;
    for (String token : Objects.requireNonNull(tokens.get(key))) {
      char quote = token.contains("\"") && !token.contains("'") ? '\'' : '"';
      text.append(afterItem && !token.equals("]") ? ", " : "");
      text.append(token.equals("[") || token.equals("]") ? token : quote + token + quote);
      afterItem = !token.equals("[");
    }
    return text.toString();
  }

  public Optional<Long> number(String key) {
    try {
      return value(key).map(Long::decode);
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  public List<String> list(String key) {
    return tokens.getOrDefault(key, List.of()).stream()
        .filter(token -> !token.equals("[") && !token.equals("]"))
        .toList();
  }

  /** The values of {@code option=VALUE} in a list of devices, such as {@code vif}. */
  public List<String> options(String key, String option) {
    return list(key).stream()
        .flatMap(device -> Stream.of(device.split(",", -1)))
        .map(pair -> pair.split("=", 2))
        .filter(pair -> pair.length == 2 && pair[0].strip().equals(option) && !pair[1].isBlank())
        .map(pair -> pair[1].strip())
        .toList();
  }
}
