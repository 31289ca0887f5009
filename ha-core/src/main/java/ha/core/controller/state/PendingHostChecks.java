package ha.core.controller.state;

import ha.core.controller.state.HostProblem.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks that a node must run and that have no result. For all others, the absence of a {@link
 * HostProblem} is evidence (safety rule S17). Like the problems, it is not written to the
 * replicated log.
 */
public record PendingHostChecks(List<Kind> kinds) {
  public static final String ATTRIBUTE = HostProblem.PREFIX + "pending-checks";

  /** The first cluster format in which every daemon sets the attribute. */
  public static final int FORMAT = 11;

  public PendingHostChecks {
    kinds = List.copyOf(kinds);
  }

  /** Every check is pending until the node has set the attribute. */
  public static PendingHostChecks in(Map<String, String> attributes) {
    String value = attributes.get(ATTRIBUTE);
    return new PendingHostChecks(
        Stream.of(Kind.values())
            .filter(kind -> value == null || List.of(value.split(",", -1)).contains(kind.key()))
            .toList());
  }

  /** The value of the attribute. */
  public String write() {
    return kinds.isEmpty()
        ? "none"
        : kinds.stream().map(Kind::key).collect(Collectors.joining(","));
  }
}
