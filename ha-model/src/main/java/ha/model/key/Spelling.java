package ha.model.key;

import ha.model.ClosestName;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/** Suggests corrections for misspelled words, and converts enum constants to and from text. */
public final class Spelling {
  private static final Properties OTHER = load();

  private Spelling() {}

  /** A constant as the file spells it: {@code AT_LEAST} is {@code at-least}. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The constant for {@code word}, which must be valid. */
  public static <E extends Enum<E>> E constant(Class<E> type, String word) {
    return find(type, word)
        .orElseThrow(() -> new IllegalArgumentException(type + " has no '" + word + "'"));
  }

  /** The constant that {@code word} spells, if any. */
  public static <E extends Enum<E>> Optional<E> find(Class<E> type, String word) {
    return Arrays.stream(type.getEnumConstants()).filter(one -> of(one).equals(word)).findFirst();
  }

  /** The best match in {@code known}, by other cluster managers' terms or by edit distance. */
  public static Optional<String> nearest(String written, Collection<String> known) {
    return Arrays.stream(OTHER.getProperty(written, "").split(" "))
        .filter(known::contains)
        .findFirst()
        .or(() -> ClosestName.to(written, known));
  }

  /** Advice to write the word that was meant, or empty. */
  public static String meant(String written, Collection<String> known) {
    return meant(written, known, "");
  }

  /** Advice to write the word that was meant, or else {@code otherwise}. */
  public static String meant(String written, Collection<String> known, String otherwise) {
    return nearest(written, known).map(word -> "write " + word).orElse(otherwise);
  }

  private static Properties load() {
    Properties words = new Properties();
    try (InputStream in =
        Objects.requireNonNull(Spelling.class.getResourceAsStream("other-words.properties"))) {
      words.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return words;
  }
}
