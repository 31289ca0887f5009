package ha.core.api.config;

import ha.core.controller.state.IndexedDefinitions;
import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.message.Coded;
import ha.model.yaml.syntax.Finding;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Warnings about the resources that a new configuration no longer contains. */
final class RemovalWarnings {
  private final Definitions now;
  private final Set<ResourceId> kept;

  RemovalWarnings(Definitions now, Definitions next) {
    this.now = now;
    kept = next.primitives().stream().map(Primitive::id).collect(Collectors.toSet());
  }

  /** The remaining resources that lose a dependency, and that the plan does not stop. */
  List<Finding> lostDependencies(Predicate<ResourceId> keepsRunning) {
    IndexedDefinitions indexed = new IndexedDefinitions(now);
    Set<Finding> found = new LinkedHashSet<>();
    for (Constraint.Order order : now.constraints(Constraint.Order.class).toList()) {
      ResourceId first = order.first().resource();
      ResourceId then = order.then().resource();
      List<Primitive> needed = indexed.primitivesOf(first);
      if (order.kind() == Constraint.OrderingKind.MANDATORY
          && !needed.isEmpty()
          && needed.stream().noneMatch(p -> kept.contains(p.id()))
          && indexed.primitivesOf(then).stream()
              .map(Primitive::id)
              .filter(kept::contains)
              .anyMatch(keepsRunning)) {
        found.add(
            warning(
                ApplyWarning.DEPENDENCY_REMOVED,
                "%s keeps running, but it depended on %s, which is removed; if that makes the stop of %s fail, the node may be fenced"
                    .formatted(then, first, first),
                "if %s still uses %s, first run: hactl stop %s".formatted(then, first, then)));
      }
    }
    return List.copyOf(found);
  }

  static Finding warning(Coded code, String message, String fix) {
    return new Finding(code, Finding.Severity.WARNING, SourcePosition.NONE, message, "", fix);
  }
}
