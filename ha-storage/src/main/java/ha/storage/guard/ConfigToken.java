package ha.storage.guard;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A word, a quoted string or a punctuation mark in a configuration file of DRBD or LVM. */
record ConfigToken(String source, int start, int end) {
  private static final Pattern TOKEN =
      Pattern.compile("#[^\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|[{};=,\\[\\]]|[^\\s{};=,\\[\\]\"#]++");

  /** Omits the comments. */
  static List<ConfigToken> in(String file) {
    return TOKEN
        .matcher(file)
        .results()
        .filter(match -> !match.group().startsWith("#"))
        .map(match -> new ConfigToken(match.group(), match.start(), match.end()))
        .toList();
  }

  boolean is(String word) {
    return source.equals(word) || source.equals('"' + word + '"');
  }

  /** The first outermost section with this heading, from its opening to its closing brace. */
  static Optional<List<ConfigToken>> section(List<ConfigToken> tokens, String... heading) {
    int depth = 0;
    int opening = -1;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).source.equals("{") && depth++ == 0 && follows(tokens, i, heading)) {
        opening = i;
      } else if (tokens.get(i).source.equals("}") && --depth == 0 && opening >= 0) {
        return Optional.of(tokens.subList(opening, i + 1));
      }
    }
    return Optional.empty();
  }

  private static boolean follows(List<ConfigToken> tokens, int index, String... words) {
    return index >= words.length
        && IntStream.range(0, words.length)
            .allMatch(i -> tokens.get(index - words.length + i).is(words[i]));
  }
}
