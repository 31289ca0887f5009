package ha.model;

/**
 * Identifies one run of a node's daemon. Each start gets a number greater than all earlier ones of
 * that node. A fence applies to an incarnation, never just to a node name.
 */
public record Incarnation(long number) implements Comparable<Incarnation> {
  /** The incarnation of a node that was never seen. */
  public static final Incarnation UNKNOWN = new Incarnation(0);

  public boolean newerThan(Incarnation other) {
    return number > other.number;
  }

  @Override
  public int compareTo(Incarnation other) {
    return Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return Long.toString(number);
  }
}
