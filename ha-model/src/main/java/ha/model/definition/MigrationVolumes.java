package ha.model.definition;

import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the volumes that are promoted on two nodes while their VM migrates live. A volume is a
 * promotable primitive with {@code promote-for-migration}. Its VM is the only resource that must
 * run with the promoted instance: a second one could write from the other node meanwhile.
 */
public final class MigrationVolumes {
  /** An agent variable for every operation of a clone that has the option. */
  public static final String ENABLED = "OCF_RESKEY_CRM_meta_promote_for_migration";

  /** An agent variable for the promotion of a migration's target; the value is the source node. */
  public static final String BESIDE_SOURCE = "OCF_RESKEY_CRM_meta_promote_beside";

  private MigrationVolumes() {}

  /** The VM of each such volume, by the name of the volume's primitive. */
  public static Map<ResourceId, ResourceId> of(Definitions definitions) {
    Map<ResourceId, ResourceId> volumes = new TreeMap<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof ResourceDefinition.Clone clone
          && clone.child() instanceof ResourceDefinition.Primitive volume
          && AttributeSet.withoutRule(clone.options(), OptionNames.Resource.PROMOTE_FOR_MIGRATION)
              .equals(Optional.of("true"))) {
        volumes.put(clone.id(), volume.id());
        volumes.put(volume.id(), volume.id());
      }
    }
    if (volumes.isEmpty()) {
      return Map.of();
    }
    Map<ResourceId, ResourceId> vms = new TreeMap<>();
    dependents(definitions, volumes)
        .forEach((volume, users) -> {
          if (users.size() == 1
              && definitions.resources().get(users.first())
                  instanceof ResourceDefinition.Primitive) {
            vms.put(volume, users.first());
          }
        });
    return Collections.unmodifiableMap(vms);
  }

  /** The resources that must run with the promoted instance of each DRBD volume. */
  public static Map<ResourceId, SortedSet<ResourceId>> users(Definitions definitions) {
    Map<ResourceId, ResourceId> volumes = new TreeMap<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof ResourceDefinition.Clone clone
          && clone.child() instanceof ResourceDefinition.Primitive volume
          && DrbdVolumes.isOne(volume)) {
        volumes.put(clone.id(), volume.id());
        volumes.put(volume.id(), volume.id());
      }
    }
    return dependents(definitions, volumes);
  }

  private static Map<ResourceId, SortedSet<ResourceId>> dependents(
      Definitions definitions, Map<ResourceId, ResourceId> volumes) {
    Map<ResourceId, List<ResourceId>> collective = definitions.collectiveNames();
    Map<ResourceId, SortedSet<ResourceId>> dependents = new TreeMap<>();
    for (Constraint.Colocation colocation :
        definitions.constraints(Constraint.Colocation.class).toList()) {
      ResourceId volume = volumes.get(colocation.with().resource());
      ResourceId user = colocation.dependent().resource();
      // Another volume of the same VM follows this one, but does not write to it.
      if (volume != null
          && !volumes.containsKey(user)
          && colocation.score().equals(Score.INFINITY)
          && colocation.with().role().equals(Optional.of(Role.PROMOTED))) {
        dependents
            .computeIfAbsent(volume, _ -> new TreeSet<>())
            .addAll(collective.getOrDefault(user, List.of(user)));
      }
    }
    return dependents;
  }
}
