package ha.pacemaker.cib;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.OptionNames;
import ha.policy.options.OptionValues;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is inside a clone or bundle. For constraints its name means the clone, once some node has
 * said something of it under that name; until then Pacemaker passes over them (measured with
 * 2.1.5).
 */
final class CibParts {
  /** Attributes of a constraint that name a resource. */
  private static final String[] NAMING = {"rsc", "with-rsc", "first", "then"};

  /** Each part with what its name means. */
  private final Map<String, String> wholes = new HashMap<>();

  private final Set<String> said;

  private CibParts(Set<String> said) {
    this.said = said;
  }

  /**
   * Those of a configuration.
   *
   * @param options the cluster's, which decide whose history counts
   */
  static CibParts of(XmlElement cib, List<AttributeSet> options) {
    boolean fencing = OptionValues.flag(Cib.values(options), OptionNames.Cluster.FENCING, true);
    Set<String> said = new HashSet<>();
    for (XmlElement state : cib.inside("status")) {
      if (state.name().equals("node_state") && (fencing || CibStatus.isHeard(state))) {
        CibStatus.histories(state)
            .filter(history -> history.first("lrm_rsc_op").isPresent())
            .forEach(history -> said.add(history.id()));
      }
    }
    CibParts parts = new CibParts(said);
    cib.configured("resources").forEach(resource -> parts.find(resource, null));
    return parts;
  }

  /**
   * Finds what is in an element.
   *
   * @param whole the clone or bundle that it is in
   */
  private void find(XmlElement e, @Nullable XmlElement whole) {
    boolean resource = e.name().equals("primitive") || e.name().equals("group");
    if (whole != null && resource) {
      // What is in a bundle means its copies in the containers, which have no name of their own.
      wholes.put(e.id(), whole.name().equals("bundle") ? e.id() : whole.id());
    }
    boolean copied =
        e.name().equals("clone") || e.name().equals("master") || e.name().equals("bundle");
    e.children().forEach(child -> find(child, copied ? e : whole));
  }

  /** Whether the name is one of a part and means nothing. */
  boolean unheeded(String name) {
    return wholes.containsKey(name) && !said.contains(name);
  }

  /** What a constraint means by the name. */
  ResourceId meant(String name) {
    return CibIds.resource(wholes.getOrDefault(name, name));
  }

  /** Whether it is about one resource twice, or parts of one clone: of that nothing can be said. */
  boolean withItself(XmlElement constraint) {
    return isSame(constraint.value("rsc"), constraint.value("with-rsc"))
        || isSame(constraint.value("first"), constraint.value("then"));
  }

  private boolean isSame(@Nullable String one, @Nullable String other) {
    return one != null && other != null && meant(one).equals(meant(other));
  }

  /** What is named, up to the first part that means nothing, where Pacemaker gives up. */
  List<ResourceId> heeded(Stream<String> names) {
    return names.takeWhile(name -> !unheeded(name)).map(this::meant).distinct().toList();
  }

  /** What a set of a constraint names, read likewise. */
  List<ResourceId> members(XmlElement set) {
    return heeded(set.all("resource_ref").stream().map(XmlElement::id));
  }

  /** The part because of which a constraint, a set of resources in one or a tag is passed over. */
  Optional<String> unheededIn(XmlElement e) {
    for (String attribute : NAMING) {
      String named = e.value(attribute);
      if (named != null && unheeded(named)) {
        return Optional.of(named);
      }
    }
    return Stream.concat(e.all("resource_ref").stream(), e.all("obj_ref").stream())
        .map(XmlElement::id)
        .filter(this::unheeded)
        .findFirst();
  }
}
