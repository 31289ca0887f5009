package ha.core.api.config;

import ha.core.controller.state.IndexedDefinitions;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.syntax.Finding;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

  /** Commands add VMs and volumes to the configuration, so a user's own file easily lacks them. */
  List<Finding> omitted(List<ManagedVolume> volumes, List<ResourceId> removedVms) {
    Set<ResourceId> intended = new TreeSet<>(removedVms);
    removedVms.forEach(vm ->
        Optional.ofNullable(now.vms().get(vm)).ifPresent(spec -> intended.add(spec.volume(vm))));
    List<Finding> found = new ArrayList<>();
    for (Primitive resource : now.primitives()) {
      ResourceId id = resource.id();
      if (kept.contains(id) || intended.contains(id)) {
        continue;
      }
      if (resource.agent().has(AgentTrait.VIRTUAL_MACHINE)) {
        found.add(omission(ApplyWarning.VM_OMITTED, "the VM " + id));
      }
      for (ManagedVolume volume : volumes) {
        if (volume.resources().contains(id)) {
          String part = id.equals(volume.name()) ? "" : "the file system " + id + " of ";
          found.add(omission(ApplyWarning.VOLUME_OMITTED, part + "the volume " + volume.name()));
        }
      }
    }
    return found;
  }

  private static Finding omission(ApplyWarning code, String subject) {
    return warning(
        code,
        "this configuration omits "
            + subject
            + ", which removes it from the cluster but keeps its data",
        "if you did not intend this, make your change with: hactl config edit");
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

  static Finding warning(ApplyWarning code, String message, String fix) {
    return new Finding(code, Finding.Severity.WARNING, SourcePosition.NONE, message, "", fix);
  }
}
