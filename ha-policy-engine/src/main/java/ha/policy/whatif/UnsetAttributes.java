package ha.policy.whatif;

import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Constraint.Preference;
import ha.model.definition.Definitions;
import ha.model.snapshot.Snapshot;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds attributes that location rules use but no node has. */
public final class UnsetAttributes {
  /** The prefix of built-in attributes, which are always set or may safely be missing. */
  private static final String OURS = "#";

  private UnsetAttributes() {}

  public static SortedSet<String> of(Definitions definitions, Snapshot snapshot) {
    SortedSet<String> asked = new TreeSet<>();
    for (Constraint constraint : definitions.constraints()) {
      if (constraint instanceof Location location
          && location.preference() instanceof Preference.ByRule by) {
        by.rules().forEach(scored -> asked.addAll(scored.attributes()));
      }
    }
    asked.removeIf(name -> name.startsWith(OURS));
    snapshot.nodes().values().forEach(node -> asked.removeAll(node.attributes().keySet()));
    definitions.nodes().values().stream()
        .flatMap(node -> node.attributes().stream())
        .map(AttributeSet::values)
        .forEach(values -> asked.removeAll(values.keySet()));
    return asked;
  }
}
