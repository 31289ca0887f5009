package ha.model.yaml.read;

import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the pairs of resources that the constraints of a file expand to, without creating them.
 * One constraint on two lists, tags or templates relates each member of one to each of the other.
 */
public final class ConstraintPairs {
  private static final long MAX_PAIRS = 100_000;

  private static final List<String> CHAINS =
      List.of("order", "together", "order-sets", "together-sets");

  /** The number of resources that a tag or template represents. */
  private final Map<String, Long> members = new HashMap<>();

  private ConstraintPairs(Yaml root) {
    root.get("resources").ifPresent(this::countTemplateUses);
    for (Yaml.Entry tag : root.entries("tags")) {
      members.put(tag.key(), resources(tag.value()));
    }
  }

  /** True if the file is within the limit. Otherwise reports an error. */
  public static boolean isAcceptable(Yaml root, Findings findings) {
    ConstraintPairs counter = new ConstraintPairs(root);
    long pairs = 0;
    for (Yaml constraint : root.get("constraints").map(Yaml::items).orElse(List.of())) {
      pairs += counter.pairs(constraint);
      if (pairs > MAX_PAIRS) {
        findings.error(
            FindingCode.CONFIG_TOO_LARGE,
            constraint.position(),
            "this constraint and the constraints defined before it together apply to more than "
                + MAX_PAIRS
                + " pairs of resources",
            "",
            "use shorter lists, or put resources that belong together into a group");
        return false;
      }
    }
    return true;
  }

  private void countTemplateUses(Yaml value) {
    value.text("template").ifPresent(template -> members.merge(template, 1L, Long::sum));
    value.entries().forEach(entry -> countTemplateUses(entry.value()));
  }

  private long pairs(Yaml constraint) {
    long pairs = constraint.get("apart").map(this::eachWithEach).orElse(0L);
    boolean negative = constraint.text("score").filter(s -> s.startsWith("-")).isPresent();
    for (String kind : CHAINS) {
      long previous = 0;
      for (Yaml place : constraint.get(kind).map(Yaml::items).orElse(List.of())) {
        long count = resources(place);
        pairs += previous * count + (negative ? eachWithEach(place) : 0);
        previous = count;
      }
    }
    return pairs;
  }

  private long eachWithEach(Yaml list) {
    long count = resources(list);
    return count * (count - 1) / 2;
  }

  /** Stops above the limit, so that no product overflows. */
  private long resources(Yaml place) {
    long count =
        switch (place) {
          case Yaml.Scalar name -> members.getOrDefault(withoutSuffix(name.text()), 1L);
          case Yaml.Sequence list -> list.items().stream().mapToLong(this::resources).sum();
          case Yaml.Mapping set ->
              set.get("resources").or(() -> set.get("resource")).map(this::resources).orElse(1L);
        };
    return Math.min(count, MAX_PAIRS + 1);
  }

  /** A name may end with an action or a role, as in {@code disk:promote}. */
  private String withoutSuffix(String name) {
    int colon = name.lastIndexOf(':');
    return colon < 0 || members.containsKey(name) ? name : name.substring(0, colon);
  }
}
