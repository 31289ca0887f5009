package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ha.testing.Slow;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A short, repeatable run of every fuzz target. {@code bin/fuzz} does the long runs with Jazzer.
 */
@Slow
class FuzzTargetsTest {
  private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 60);
  private static final long SEED = Long.getLong("fuzz.seed", 1);
  private static final Pattern VALUE = Pattern.compile("\\d+|\"[^\"\n]*\"|\\w+");

  private static final List<String> EXTREMES =
      List.of(
          "", "\"\"", "null", "-1", "2147483648", "9".repeat(20), "\0", "\\", "\377\377\377\377");

  static Set<String> names() {
    return FuzzTargets.ALL.keySet();
  }

  @ParameterizedTest
  @MethodSource("names")
  void seedsAreAcceptedAndTheirMutationsDoNoHarm(String name) throws Exception {
    try (FuzzTarget target = FuzzTargets.open(name)) {
      List<byte[]> seeds = target.seeds();
      for (byte[] seed : seeds) {
        assertThat(target.accepts(seed)).as("%s: %s", name, new String(seed, ISO_8859_1)).isTrue();
      }
      Random random = new Random(SEED);
      for (int i = 0; i < ROUNDS; i++) {
        String text = new String(seeds.get(i % seeds.size()), ISO_8859_1);
        for (int edits = 1 + random.nextInt(2); edits > 0 && !text.isEmpty(); edits--) {
          text = mutated(text, random);
        }
        byte[] input = text.getBytes(ISO_8859_1);
        assertThatCode(() -> target.accepts(input))
            .as(() -> name + ", input in Base64: " + Base64.getEncoder().encodeToString(input))
            .doesNotThrowAnyException();
      }
    }
  }

  /** One edit. The text has one character for each byte. */
  private static String mutated(String text, Random random) {
    int from = random.nextInt(text.length());
    int to = Math.min(text.length(), from + 1 + random.nextInt(16));
    String head = text.substring(0, from);
    List<MatchResult> values = VALUE.matcher(text).results().toList();
    return switch (random.nextInt(values.isEmpty() ? 4 : 8)) {
      case 0 -> head;
      case 1 -> head + text.substring(to);
      case 2 -> text.substring(0, to) + text.substring(from);
      case 3 -> head + (char) random.nextInt(256) + text.substring(from + 1);
      default -> {
        MatchResult value = values.get(random.nextInt(values.size()));
        String extreme = EXTREMES.get(random.nextInt(EXTREMES.size()));
        yield text.substring(0, value.start()) + extreme + text.substring(value.end());
      }
    };
  }
}
