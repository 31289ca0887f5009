package ha.pacemaker.cib;

import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.OptionNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the cluster options in Pacemaker's order of precedence. */
final class CibClusterOptions {
  private static final String FIRST = "cib-bootstrap-options";

  private CibClusterOptions() {}

  /**
   * Reads the option sets. The bootstrap set takes precedence regardless of the scores. A legacy
   * option name applies only if no set has the current name. Pacemaker's defaults come last.
   *
   * @param three whether Pacemaker 3 wrote the CIB
   */
  static List<AttributeSet> of(XmlElement configuration, CibSets sets, boolean three) {
    List<AttributeSet> written =
        configuration.inside("crm_config").reversed().stream()
            .filter(set -> set.name().equals("cluster_property_set"))
            .map(set -> sets.read(set, CibOptionNames::same))
            .map(CibClusterOptions::ranked)
            .sorted(Comparator.comparing((AttributeSet set) -> !set.id().equals(FIRST)))
            .sorted(Comparator.comparing(AttributeSet::priority).reversed())
            .toList();
    List<AttributeSet> options = new ArrayList<>();
    written.forEach(set -> options.add(only(set, set.priority(), name -> !isFormer(name))));
    written.stream()
        .map(set -> only(set, Score.MINUS_INFINITY, CibClusterOptions::isFormer))
        .filter(set -> !set.values().isEmpty())
        .forEach(options::add);
    options.add(defaults(three));
    return options;
  }

  private static AttributeSet ranked(AttributeSet set) {
    return set.id().equals(FIRST)
        ? new AttributeSet(set.id(), Score.INFINITY, set.rule(), set.values())
        : set;
  }

  private static boolean isFormer(String name) {
    return CibOptionNames.present(name).isPresent();
  }

  /** The options whose names match, translated to our names. */
  private static AttributeSet only(AttributeSet set, Score priority, Predicate<String> names) {
    TreeMap<String, String> values = new TreeMap<>();
    set.values()
        .forEach((name, value) -> {
          if (names.test(name)) {
            values.putIfAbsent(CibOptionNames.cluster(name), value);
          }
        });
    return new AttributeSet(set.id(), priority, set.rule(), values);
  }

  /** Pacemaker's defaults that differ from ours. Pacemaker 3 fences concurrently, as we do. */
  private static AttributeSet defaults(boolean three) {
    TreeMap<String, String> values =
        new TreeMap<>(
            Map.of(
                OptionNames.Cluster.DEFAULT_STICKINESS, "0",
                OptionNames.Cluster.WAIT_FOR_WHOLE_CLONE, "true"));
    if (!three) {
      values.put(OptionNames.Cluster.CONCURRENT_FENCING, "false");
    }
    return new AttributeSet("pacemaker", Score.MINUS_INFINITY, Optional.empty(), values);
  }
}
