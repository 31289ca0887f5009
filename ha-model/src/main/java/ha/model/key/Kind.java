package ha.model.key;

import ha.model.Durations;
import ha.model.Score;
import ha.model.Sizes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The value type of a configuration key. */
public sealed interface Kind {
  /** Parses {@code text} into its canonical spelling. Empty if it is invalid. */
  Optional<String> read(String text);

  /** A human-readable description of the valid values. */
  String expected();

  /** Like {@link #read}, but also accepts unambiguous alternative spellings. */
  default Optional<String> readKindly(String text) {
    return read(text);
  }

  /** The value that was probably meant by {@code text}, which {@link #read} refuses. */
  default Optional<String> meant(String text) {
    return readKindly(text);
  }

  /** A suggested fix for a {@code text} that {@link #read} refuses. May be empty. */
  default String fix(String text) {
    return meant(text).map(value -> "write " + value).orElse("");
  }

  /** {@code true} or {@code false}. */
  record Flag() implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Optional.of(text).filter(word -> word.equals("true") || word.equals("false"));
    }

    @Override
    public String expected() {
      return "true or false";
    }

    @Override
    public Optional<String> readKindly(String text) {
      return switch (text.strip().toLowerCase(Locale.ROOT)) {
        case "yes", "on", "y", "1", "true" -> Optional.of("true");
        case "no", "off", "n", "0", "false" -> Optional.of("false");
        default -> Optional.empty();
      };
    }
  }

  /** A duration, as {@link Durations} reads it. */
  record Span(Optional<Duration> least, Optional<Duration> most) implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Durations.read(text)
          .filter(time -> least.isEmpty() || time.compareTo(least.get()) >= 0)
          .filter(time -> most.isEmpty() || time.compareTo(most.get()) <= 0)
          .map(time -> text);
    }

    @Override
    public String expected() {
      return "a whole number and a unit (ms, s, min, h, d)"
          + least.map(time -> " from " + Durations.text(time)).orElse("")
          + most.map(time -> " to " + Durations.text(time)).orElse("");
    }

    /** Refuses a number without a unit, because it is ambiguous. */
    @Override
    public Optional<String> readKindly(String text) {
      return isNumber(text.strip()) ? Optional.empty() : Durations.meant(text).flatMap(this::read);
    }

    @Override
    public String fix(String text) {
      if (isNumber(text)) {
        return "write " + text + "s if you mean seconds";
      }
      if (Durations.read(text).isPresent()) {
        return ""; // The value is out of range, and the message already shows the limits.
      }
      return Durations.meant(text)
          .map(time -> time.equals(text) ? "use a smaller number" : "write " + time)
          .orElse("use a value such as 10s");
    }

    private static boolean isNumber(String text) {
      return text.matches("[0-9]+");
    }
  }

  /**
   * A whole number.
   *
   * @param unit the implied unit, which the user does not write; may be empty
   */
  record Whole(int least, int most, String unit) implements Kind {
    @Override
    public Optional<String> read(String text) {
      try {
        int number = Integer.parseInt(text);
        return number >= least && number <= most && !text.startsWith("+")
            ? Optional.of(Integer.toString(number))
            : Optional.empty();
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }

    @Override
    public String expected() {
      return "a whole number from "
          + least
          + " to "
          + most
          + (unit.isEmpty() ? "" : ", in " + unit);
    }

    @Override
    public String fix(String text) {
      return unit.isEmpty() || text.matches("-?[0-9]+")
          ? ""
          : "convert the value to " + unit + ", and write only the number";
    }
  }

  /** An upper limit: a whole number from 0, or {@code INFINITY}. */
  record Limit() implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Optional.of(text).filter(t -> t.matches("INFINITY|0|[1-9][0-9]{0,8}"));
    }

    @Override
    public String expected() {
      return "a whole number (0 or more), or INFINITY";
    }
  }

  /** A score, including the words {@code always} and {@code never}. */
  record Preference() implements Kind {
    @Override
    public Optional<String> read(String text) {
      try {
        return Optional.of(
            switch (text) {
              case "always" -> "INFINITY";
              case "never" -> "-INFINITY";
              default -> Score.parse(text).toString();
            });
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }

    @Override
    public String expected() {
      return "a whole number, INFINITY or -INFINITY";
    }

    @Override
    public Optional<String> meant(String text) {
      return text.toLowerCase(Locale.ROOT).contains("inf")
          ? Optional.of(text.startsWith("-") ? "-INFINITY" : "INFINITY")
          : Optional.empty();
    }
  }

  /** A capacity, as {@link Sizes} reads it; kept as the number. */
  record Capacity() implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Sizes.read(text).map(size -> Long.toString(size));
    }

    @Override
    public String expected() {
      return "a whole number with an optional unit (KiB, MiB, GiB, TiB)";
    }

    @Override
    public String fix(String text) {
      return Sizes.meant(text)
          .map(size -> "write " + size)
          .orElse("use a value such as 4 or 64GiB");
    }
  }

  /** One of a few words. */
  record Word(List<String> words) implements Kind {
    public Word {
      words = List.copyOf(words);
    }

    @Override
    public Optional<String> read(String text) {
      return Optional.of(text).filter(words::contains);
    }

    @Override
    public String expected() {
      return "one of " + String.join(", ", words);
    }

    @Override
    public Optional<String> meant(String text) {
      return Spelling.nearest(text, words);
    }
  }

  /**
   * Text in a specific format.
   *
   * @param check throws if the format is wrong
   */
  record Form(Consumer<String> check, String expected, String example) implements Kind {
    /** A format that is defined by a predicate. */
    public static Form of(Predicate<String> test, String expected, String example) {
      return new Form(
          text -> {
            if (!test.test(text)) {
              throw new IllegalArgumentException(text);
            }
          },
          expected,
          example);
    }

    @Override
    public Optional<String> read(String text) {
      return Optional.of(text).filter(t -> fix(t).isEmpty());
    }

    @Override
    public String fix(String text) {
      try {
        check.accept(text);
        return "";
      } catch (PatternSyntaxException e) {
        return "correct the regular expression: " + e.getDescription();
      } catch (IllegalArgumentException | DateTimeException e) {
        return "use a value such as " + example;
      }
    }
  }

  /** Any single value. */
  record Text() implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Optional.of(text);
    }

    @Override
    public String expected() {
      return "a single value";
    }
  }

  /** A list or mapping, which its own reader validates. */
  record Structure() implements Kind {
    @Override
    public Optional<String> read(String text) {
      return Optional.empty();
    }

    @Override
    public String expected() {
      return "a list or mapping";
    }
  }

  /** Parses a type from a key table. Anything other than a scalar type is a structure. */
  static Kind parse(String written) {
    int dots = written.indexOf("..");
    if (dots > 0 && (written.startsWith("number ") || written.startsWith("duration "))) {
      String min = written.substring(written.indexOf(' '), dots).strip();
      int in = written.indexOf(" in ");
      String max = written.substring(dots + 2, in < 0 ? written.length() : in).strip();
      String unit = in < 0 ? "" : written.substring(in + " in ".length());
      return written.startsWith("number")
          ? new Whole(Integer.parseInt(min), Integer.parseInt(max), unit)
          : new Span(Durations.read(min), Durations.read(max));
    }
    if (written.startsWith("one of ")) {
      return new Word(List.of(written.substring("one of ".length()).split(", ")));
    }
    return switch (written) {
      case "boolean" -> new Flag();
      case "duration" -> new Span(Optional.empty(), Optional.empty());
      case "number" -> new Whole(0, Integer.MAX_VALUE, "");
      case "number or INFINITY" -> new Limit();
      case "score" -> new Preference();
      case "size" -> new Capacity();
      case "regular expression" -> new Form(Pattern::compile, "a regular expression", "web-.*");
      case "range" ->
          Form.of(
              text -> text.matches("[0-9]{1,4}(-([0-9]{1,4})?)?|-[0-9]{1,4}"),
              "a number or a range of numbers",
              "9-17");
      case "zone" ->
          new Form(ZoneId::of, "a time zone", "Europe/Berlin, or remove the key to use UTC");
      case "time" ->
          new Form(
              OffsetDateTime::parse,
              "a date, a time and an offset from UTC",
              "2026-03-01T02:00:00Z or 2026-03-01T02:00:00+01:00");
      case "text", "path", "address" -> new Text();
      default -> TextForms.named(written).orElseGet(Structure::new);
    };
  }
}
