package ha.cli.command.config;

import ha.agents.vm.VmParameters;
import ha.api.VmErrors;
import ha.cli.CommandFailure;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.ResourceEntry;
import ha.model.yaml.read.CloneReader;
import ha.model.yaml.read.VmExpansion;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes the resources of a typed VM to the section {@code resources}, so that {@code hactl
 * resource} can edit them.
 *
 * @param state is queried only for a typed VM
 */
record GeneratedResources(Supplier<TypedVms> state) {
  private static final String RESOURCES = "resources";
  private static final String VOLUME = "volume";

  static boolean isVm(YamlEdit edit, String name) {
    return edit.root().get(VmSpec.SECTION).filter(vms -> vms.has(name)).isPresent();
  }

  /** The VM for which the cluster generates this volume resource. */
  static Optional<String> ownerOf(YamlEdit edit, String volume) {
    return edit.root().entries(VmSpec.SECTION).stream()
        .filter(vm -> VmExpansion.generatesVolume(vm.value()))
        .filter(vm ->
            volume.equals(VmExpansion.generatedVolume(vm))
                || volume.equals(CloneReader.standardId(VmExpansion.generatedVolume(vm))))
        .map(Yaml.Entry::key)
        .findFirst();
  }

  /** Gives the VM's volume its own entry, unless it has one or has not been created. */
  YamlEdit withVolume(YamlEdit start, String vm) throws UnsafeEdit {
    String name =
        start
            .root()
            .get(VmSpec.SECTION)
            .flatMap(vms -> vms.find(vm))
            .map(VmExpansion::generatedVolume)
            .orElse("");
    Optional<ManagedVolume> volume =
        ownerOf(start, name)
            .filter(vm::equals)
            .flatMap(_ ->
                state.get().volumes().stream()
                    .filter(one -> one.complete() && one.name().value().equals(name))
                    .findFirst());
    if (volume.isEmpty()) {
      return start;
    }
    Map<String, Object> resource = ResourceEntry.mapping(generated(start, name));
    resource.put("only-on", volume.get().nodes().stream().map(NodeName::value).toList());
    ResourceEntry entry = ResourceEntry.find(start, vm).orElseThrow();
    YamlEdit edit = put(start, List.of(RESOURCES, name), resource).put(entry.at(VOLUME), name);
    return entry.value().has("storage") ? edit.remove(entry.at("storage")) : edit;
  }

  /** The parameters that the VM's agent gets from the record. */
  Map<String, String> parameters(String vm) {
    Map<String, String> parameters = state.get().resolve(Map.of(VmSpec.PARAMETER, vm));
    if (!parameters.containsKey(VmParameters.DEFINITION)) {
      throw new CommandFailure(
          VmErrors.invalidChange(
              new ResourceId(vm), "it has not been created yet; see: hactl jobs"));
    }
    return parameters;
  }

  /** Replaces the VM with a resource that has the same definition and options. */
  YamlEdit withInlineVm(YamlEdit start, String vm) throws UnsafeEdit {
    Yaml resource = generated(start, vm);
    Map<String, Object> with = ResourceEntry.mapping(resource.get("with").orElseThrow());
    parameters(vm).forEach(with::putIfAbsent);
    with.remove(VmSpec.PARAMETER);
    YamlEdit edit =
        put(withVolume(start, vm), List.of(RESOURCES, vm), ResourceEntry.mapping(resource, "with"));
    return put(edit, List.of(RESOURCES, vm, "with"), with).remove(List.of(VmSpec.SECTION, vm));
  }

  private static Yaml generated(YamlEdit edit, String name) {
    return VmExpansion.expanded(edit.root())
        .get(RESOURCES)
        .flatMap(all -> all.get(name))
        .orElseThrow();
  }

  /** Writes one key per line. */
  static YamlEdit put(YamlEdit start, List<String> path, Map<String, Object> values)
      throws UnsafeEdit {
    YamlEdit edit = start;
    for (Map.Entry<String, Object> entry : values.entrySet()) {
      edit =
          edit.put(
              Stream.concat(path.stream(), Stream.of(entry.getKey())).toList(), entry.getValue());
    }
    return edit;
  }
}
