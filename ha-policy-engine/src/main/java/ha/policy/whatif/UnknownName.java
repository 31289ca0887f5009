package ha.policy.whatif;

import java.util.List;

/**
 * An unknown name in an injection.
 *
 * @param kind {@code node}, {@code resource} or {@code ticket}
 * @param known the valid names, in order
 */
public record UnknownName(String kind, String name, List<String> known) {
  public UnknownName {
    known = List.copyOf(known);
  }
}
