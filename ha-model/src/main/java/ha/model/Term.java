package ha.model;

import java.time.Instant;

/**
 * Number of a term: one leader at most, one agreed set of members. Grows by one or more with each
 * agreement and is the fencing token of every operation (executors refuse an older one).
 */
public record Term(long number) implements Comparable<Term> {
  /** Before any agreement. */
  public static final Term NONE = new Term(0);

  /** The minimum increase when an administrator forces quorum. */
  private static final long ORDERED_LEAP = 1_000_000;

  public Term {
    if (number < 0) {
      throw new IllegalArgumentException("term " + number + " must not be negative");
    }
  }

  /** The term after this one. */
  public Term next() {
    return new Term(number + 1);
  }

  /**
   * The term for a forced quorum. It is newer than any term that unreachable nodes may have led,
   * and than a term that was forced earlier on another node.
   */
  public Term orderedAt(Instant wall) {
    return new Term(number + ORDERED_LEAP + Math.max(0, wall.getEpochSecond()));
  }

  /** Whether quorum was forced between {@code former} and this term. */
  public boolean wasOrderedAfter(Term former) {
    return number - former.number >= ORDERED_LEAP;
  }

  /** Whether this term is newer than {@code other}. */
  public boolean newerThan(Term other) {
    return number > other.number;
  }

  @Override
  public int compareTo(Term other) {
    return Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return Long.toString(number);
  }
}
