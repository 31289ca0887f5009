package ha.pacemaker.importing;

import ha.model.Durations;
import ha.model.Score;
import ha.model.key.Key;
import ha.model.key.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts option values to our spelling. */
final class ImportedValues {
  private ImportedValues() {}

  /** The converted value; empty if it is invalid. */
  static Optional<String> of(Key option, String value) {
    String text = value.strip();
    return switch (option.kind()) {
      case Kind.Flag flag -> flag.readKindly(text);
      case Kind.Span _ -> Durations.readAny(text).flatMap(ImportedValues::duration);
      case Kind.Whole range -> count(text).flatMap(range::read);
      case Kind.Limit _ -> isInfinite(text) ? Optional.of(Score.INFINITY.toString()) : count(text);
      case Kind.Preference score -> score(text).map(Score::toString);
      case Kind.Word known -> word(known.words(), text);
      case Kind.Capacity _, Kind.Form _, Kind.Text _, Kind.Structure _ ->
          Optional.of(text).filter(t -> !t.isEmpty());
    };
  }

  /**
   * Formats a duration for {@link ha.model.Durations}; empty if that class could not read it back.
   */
  static Optional<String> duration(Duration duration) {
    String text = Durations.text(duration);
    return duration.isNegative() || Durations.read(text).isEmpty()
        ? Optional.empty()
        : Optional.of(text);
  }

  private static boolean isInfinite(String text) {
    return score(text).map(Score::isInfinite).orElse(false);
  }

  private static Optional<String> count(String text) {
    return text.matches("\\+?\\d{1,9}")
        ? Optional.of(Integer.toString(Integer.parseInt(text)))
        : Optional.empty();
  }

  private static Optional<Score> score(String text) {
    try {
      return Optional.of(Score.parse(text.toUpperCase(Locale.ROOT)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> word(List<String> words, String text) {
    String plain = text.toLowerCase(Locale.ROOT).replace('_', '-');
    String here =
        switch (plain) {
          case "master" -> "promoted";
          case "slave" -> "unpromoted";
          case "suicide" -> "fence";
          case "poweroff" -> "off";
          case "nothing" -> words.contains("nothing") ? plain : "ignore";
          default -> plain;
        };
    return words.contains(here) ? Optional.of(here) : Optional.empty();
  }
}
