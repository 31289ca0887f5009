package ha.model.definition;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Matches a user's regular expression against a name with bounded effort. An expression such as
 * {@code (a+)+$} can take years on forty characters, which would stop the caller's heartbeats.
 */
public final class NamePattern {
  /** A normal expression reads each character only a few times. */
  private static final int MAX_READS = 100_000;

  private NamePattern() {}

  /** Whether the expression matches part of the name. False if it is invalid or too slow. */
  static boolean occursIn(String name, String expression) {
    return compile(expression).flatMap(pattern -> search(pattern, name).match()).isPresent();
  }

  /** Empty if the expression is not valid. */
  public static Optional<Pattern> compile(String expression) {
    try {
      return Optional.of(Pattern.compile(expression));
    } catch (PatternSyntaxException e) {
      return Optional.empty();
    }
  }

  /**
   * The result of one search.
   *
   * @param reads how many characters it has read
   */
  public record Search(Optional<MatchResult> match, int reads) {
    /** True if the search was abandoned, so that it has no match. */
    public boolean abandoned() {
      return reads > MAX_READS;
    }
  }

  /** Looks for the first match with bounded effort. */
  public static Search search(Pattern pattern, String name) {
    Counted text = new Counted(name);
    Matcher matcher = pattern.matcher(text);
    try {
      return new Search(matcher.find() ? Optional.of(matcher) : Optional.empty(), text.reads);
    } catch (TooLong e) {
      return new Search(Optional.empty(), text.reads);
    }
  }

  private static final class TooLong extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLong() {
      super(null, null, false, false);
    }
  }

  /** A text that throws after too many reads. */
  private static final class Counted implements CharSequence {
    private final String text;
    private int reads;

    Counted(String text) {
      this.text = text;
    }

    @Override
    public char charAt(int index) {
      if (++reads > MAX_READS) {
        throw new TooLong();
      }
      return text.charAt(index);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
