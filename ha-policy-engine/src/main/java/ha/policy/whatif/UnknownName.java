package ha.policy.whatif;

import java.util.List;

/**
 * A name in an injection that the situation does not know.
 *
 * @param kind {@code node}, {@code resource} or {@code ticket}
 * @param known the names that there are, in order
 */
public record UnknownName(String kind, String name, List<String> known) {
  public UnknownName {
    known = List.copyOf(known);
  }
}
