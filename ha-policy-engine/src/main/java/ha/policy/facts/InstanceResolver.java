package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.snapshot.OperationRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps names in a node's history to instances, and creates orphans for unknown names. */
final class InstanceResolver {
  private final DecisionFacts facts;

  /** The former container of each orphaned guest connection. */
  private final Map<Resource, ResourceId> forgottenContainers = new LinkedHashMap<>();

  InstanceResolver(DecisionFacts facts) {
    this.facts = facts;
  }

  /**
   * The instance that this name refers to on the node.
   *
   * @param sample one of its operations, used to create an orphan if it is no longer configured
   */
  Resource named(Node node, ResourceId id, OperationRecord sample) {
    return find(node, id).orElseGet(() -> orphan(id, sample));
  }

  /** Links orphaned guest connections to the containers recorded in the history. */
  void linkForgotten() {
    forgottenContainers.forEach((connection, id) ->
        facts.named(id.value()).filter(Resource::isPrimitive).ifPresent(connection::liveIn));
  }

  private Optional<Resource> find(Node node, ResourceId id) {
    Resource named = facts.byName.get(id.value());
    if (named == null) {
      named = facts.byName.get(id.base());
    }
    if (named == null) {
      return Optional.empty();
    }
    if (named.isPrimitive()) {
      boolean exact = named.id.equals(id) || named.id.value().equals(id.base());
      return exact ? Optional.of(named) : Optional.empty();
    }
    if (!named.isClone() || member(named, id.base()) == null) {
      return Optional.empty();
    }
    return Optional.of(
        named.unique ? uniqueInstance(named, id) : anonymousInstance(named, node, id.base()));
  }

  private Resource uniqueInstance(Resource clone, ResourceId id) {
    for (Resource primitive : clone.primitives()) {
      if (primitive.id.equals(id)) {
        return primitive;
      }
    }
    int number = numberOf(id, clone.children.size());
    Resource extra = DefinedResources.addInstance(facts, clone, number);
    if (!facts.options.stopOrphanResources()) {
      extra.primitives().forEach(primitive -> primitive.managed = false);
    }
    return orphaned(extra, id.base());
  }

  private static int numberOf(ResourceId id, int otherwise) {
    String value = id.value();
    String base = id.base();
    return value.length() > base.length()
        ? Integer.parseInt(value.substring(base.length() + 1))
        : otherwise;
  }

  /**
   * Anonymous clone instances are interchangeable, so any free one is used. A second instance on a
   * node is surplus, and so is one on a lost node if it requires no fencing. In a bundle, each
   * container has its own instance, and any other is left over from a removed container.
   */
  private Resource anonymousInstance(Resource clone, Node node, String base) {
    if (clone.inBundle()) {
      return facts
          .bundles
          .in(node)
          .flatMap(BundleReplica::child)
          .filter(child -> child.parent == clone)
          .orElseGet(() -> tooMany(clone, base));
    }
    Resource spare = null;
    boolean twice = false;
    for (Resource instance : clone.children) {
      Resource member = member(instance, base);
      if (member == null) {
        continue;
      }
      if (instance.active.contains(node)) {
        if (!member.active.contains(node)) {
          return lostWithoutLoss(clone, member, node) ? tooMany(clone, base) : member;
        }
        twice = true;
      } else if (spare == null && free(instance, member, node)) {
        spare = member;
      }
    }
    return spare == null || twice || lostWithoutLoss(clone, spare, node)
        ? tooMany(clone, base)
        : spare;
  }

  private Resource tooMany(Resource clone, String base) {
    return orphaned(DefinedResources.addInstance(facts, clone, clone.children.size()), base);
  }

  private static boolean free(Resource instance, Resource member, Node node) {
    boolean pendingElsewhere = member.pendingNode != null && member.pendingNode != node;
    return instance.active.isEmpty() && !member.blocked && !pendingElsewhere;
  }

  /** An instance that requires no fencing can be replaced on another node without waiting. */
  private boolean lostWithoutLoss(Resource clone, Resource member, Node node) {
    boolean everywhere = clone.limits.all() >= facts.nodes.size();
    return !member.needsFencing() && !node.sound() && !everywhere;
  }

  private static @Nullable Resource member(Resource instance, String base) {
    for (Resource primitive : instance.primitives()) {
      if (primitive.definition.id().value().equals(base)) {
        return primitive;
      }
    }
    return null;
  }

  /** Marks the instance as an orphan and returns its member with that name. */
  private static Resource orphaned(Resource instance, String base) {
    instance.makeOrphan();
    Resource found = member(instance, base);
    return found == null ? instance.primitives().getFirst() : found;
  }

  private Resource orphan(ResourceId id, OperationRecord sample) {
    ResourceDefinition.Primitive definition =
        new ResourceDefinition.Primitive(
            id,
            sample.agent(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            SourcePosition.NONE);
    Resource orphan = DefinedResources.orphan(facts, definition);

    sample
        .imported()
        .container()
        .filter(c -> orphan.isConnection())
        .ifPresent(container -> forgottenContainers.put(orphan, container));
    return orphan;
  }
}
