package ha.policy.placement;

import ha.model.Role;
import ha.model.definition.MigrationVolumes;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The volumes whose promoted role can move together with a live migration of their VM. Placement
 * still promotes one instance. The source is only demoted later than usual: after the VM has left.
 */
public final class Handovers {
  private final Placements places;
  private final Map<Resource, Resource> vmOfClone = new LinkedHashMap<>();

  /**
   * A move of the promoted role that the VM could survive.
   *
   * @param source the instance that is promoted now, on the VM's node
   * @param target the instance that will be promoted
   */
  public record Handover(Resource volume, Resource vm, Resource source, Resource target) {}

  Handovers(Placements places) {
    this.places = places;
    MigrationVolumes.of(places.facts.definitions)
        .forEach((volume, vm) ->
            vmOfClone.put(
                places.facts.expand(volume).getFirst(), places.facts.expand(vm).getFirst()));
  }

  /** The target of a migration in progress. The volume stays promoted there, if the VM may go. */
  @Nullable Node arrivingAt(Resource volume) {
    Resource vm = vmOfClone.get(volume);
    Node target = vm == null ? null : vm.partialTarget;
    return vm != null && target != null && !vm.failed && places.score(vm, target) >= 0
        ? target
        : null;
  }

  /**
   * Whether the instance is promoted already, and its VM runs on the same node and nowhere else.
   */
  boolean carriesVm(Resource volume, Resource instance) {
    Resource vm = vmOfClone.get(volume);
    return vm != null
        && !vm.failed
        && !instance.failed
        && instance.role == Role.PROMOTED
        && vm.active.equals(instance.active);
  }

  /** Whether the volume can follow a live migration of this VM. */
  boolean carries(Resource volume, Resource vm) {
    return vmOfClone.get(volume) == vm;
  }

  /** All handovers; valid after placement. */
  public List<Handover> all() {
    return vmOfClone.keySet().stream().flatMap(volume -> of(volume).stream()).toList();
  }

  /** The handover of this clone; valid after placement. */
  public Optional<Handover> of(Resource volume) {
    Resource vm = vmOfClone.get(volume);
    Node from = vm == null ? null : places.current(vm);
    Node to = vm == null ? null : places.assigned(vm);
    if (vm == null || from == null || to == null || from == to) {
      return Optional.empty();
    }
    Optional<Resource> source =
        healthyOn(volume, from).filter(instance -> instance.role == Role.PROMOTED);
    return healthyOn(volume, to)
        .filter(instance ->
            places.assigned(instance) == to && places.of(instance).becomes(Role.PROMOTED))
        .flatMap(target -> source.map(instance -> new Handover(volume, vm, instance, target)));
  }

  private static Optional<Resource> healthyOn(Resource volume, Node node) {
    return volume.children.stream()
        .filter(instance ->
            instance.active.equals(List.of(node)) && instance.managed && !instance.failed)
        .findFirst();
  }
}
