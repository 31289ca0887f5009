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
 * The resources inside clones and bundles. In a constraint, such a name refers to the clone once
 * any node has a history under that name. Until then, Pacemaker ignores the constraint (measured
 * with 2.1.5).
 */
final class CibParts {
  /** Attributes of a constraint that name a resource. */
  private static final String[] NAMING = {"rsc", "with-rsc", "first", "then"};

  /** Maps each inner resource to the resource that its name refers to. */
  private final Map<String, String> wholes = new HashMap<>();

  private final Set<String> said;

  private CibParts(Set<String> said) {
    this.said = said;
  }

  /**
   * Finds the inner resources of a CIB.
   *
   * @param options the cluster options, which determine whose history is used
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
   * Collects the inner resources below an element.
   *
   * @param whole the enclosing clone or bundle
   */
  private void find(XmlElement e, @Nullable XmlElement whole) {
    boolean resource = e.name().equals("primitive") || e.name().equals("group");
    if (whole != null && resource) {
      // A bundle's primitive refers to its instances in the containers, which have no other name.
      wholes.put(e.id(), whole.name().equals("bundle") ? e.id() : whole.id());
    }
    boolean copied =
        e.name().equals("clone") || e.name().equals("master") || e.name().equals("bundle");
    e.children().forEach(child -> find(child, copied ? e : whole));
  }

  /** Whether this names an inner resource that Pacemaker ignores in constraints. */
  boolean unheeded(String name) {
    return wholes.containsKey(name) && !said.contains(name);
  }

  /** The resource that this name refers to in a constraint. */
  ResourceId meant(String name) {
    return CibIds.resource(wholes.getOrDefault(name, name));
  }

  /** Whether both sides of the constraint are the same resource or belong to the same clone. */
  boolean withItself(XmlElement constraint) {
    return isSame(constraint.value("rsc"), constraint.value("with-rsc"))
        || isSame(constraint.value("first"), constraint.value("then"));
  }

  private boolean isSame(@Nullable String one, @Nullable String other) {
    return one != null && other != null && meant(one).equals(meant(other));
  }

  /** Resolves the names up to the first ignored one, where Pacemaker stops reading. */
  List<ResourceId> heeded(Stream<String> names) {
    return names.takeWhile(name -> !unheeded(name)).map(this::meant).distinct().toList();
  }

  /** The members of a resource set; see {@link #heeded}. */
  List<ResourceId> members(XmlElement set) {
    return heeded(set.all("resource_ref").stream().map(XmlElement::id));
  }

  /** The inner resource that makes Pacemaker ignore a constraint, resource set or tag. */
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
