package ha.host.domain;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives the resource of a typed VM its rendered {@code definition}, so that agents and checks treat
 * it like any other VM. The scheduler must not see the result, or an edit would restart the VM.
 */
public record TypedVms(List<VmRecord> vms, List<ManagedVolume> volumes) {
  public static final TypedVms NONE = new TypedVms(List.of(), List.of());

  public static TypedVms of(ClusterRecord record) {
    return new TypedVms(record.vms(), record.volumes());
  }

  /** The record that a resource's parameters name, if it is complete and its volume exists. */
  public Optional<VmRecord> record(Map<String, String> parameters) {
    return vms.stream()
        .filter(vm -> vm.name().value().equals(parameters.get(VmSpec.PARAMETER)))
        .filter(vm -> vm.complete() && volume(vm).isPresent())
        .findFirst();
  }

  /** Adds {@code definition} and a default for {@code migration-hosts}, if there is a record. */
  public SortedMap<String, String> resolve(Map<String, String> parameters) {
    SortedMap<String, String> all = new TreeMap<>(parameters);
    record(parameters)
        .ifPresent(vm -> {
          all.put("definition", VmRenderer.render(vm));
          all.putIfAbsent("migration-hosts", volume(vm).orElseThrow().migrationHosts());
        });
    return all;
  }

  /** The configuration with the parameters of all typed VMs resolved. */
  public Definitions resolve(Definitions definitions) {
    Map<ResourceId, ResourceDefinition> resources = new LinkedHashMap<>(definitions.resources());
    resources.replaceAll((id, resource) ->
        definitions.vms().containsKey(id) && resource instanceof Primitive vm
            ? resolve(vm)
            : resource);
    return definitions.withResources(resources);
  }

  private Primitive resolve(Primitive vm) {
    List<AttributeSet> parameters =
        vm.parameters().stream()
            .map(set ->
                new AttributeSet(set.id(), set.priority(), set.rule(), resolve(set.values())))
            .toList();
    return new Primitive(
        vm.id(),
        vm.agent(),
        parameters,
        vm.options(),
        vm.utilization(),
        vm.operations(),
        vm.fromTemplate(),
        vm.position());
  }

  private Optional<ManagedVolume> volume(VmRecord vm) {
    return volumes.stream().filter(volume -> volume.id().equals(vm.volumeId())).findFirst();
  }
}
