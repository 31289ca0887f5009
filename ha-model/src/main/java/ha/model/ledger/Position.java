package ha.model.ledger;

import ha.model.Term;

/** A position in the replicated log, ordered by term and then by index. */
public record Position(Term term, long index) implements Comparable<Position> {
  /** Before the first entry. */
  public static final Position START = new Position(Term.NONE, 0);

  @Override
  public int compareTo(Position other) {
    int byTerm = term.compareTo(other.term);
    return byTerm != 0 ? byTerm : Long.compare(index, other.index);
  }

  @Override
  public String toString() {
    return term + "." + index;
  }
}
