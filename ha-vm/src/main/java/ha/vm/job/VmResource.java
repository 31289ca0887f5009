package ha.vm.job;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.jobs.JobContext;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.syntax.YamlEdit;
import ha.storage.job.VolumeResources;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Adds a VM with an inline definition to the text of the configuration. */
public record VmResource(PlannedVm vm, ManagedVolume volume) {

  public static void requireFreeName(JobContext context, ResourceId name) throws Refusal {
    if (context.defines(name)) {
      throw new Refusal(
          VolumeError.VM_EXISTS,
          "the configuration already has a resource named '" + name + "'",
          Fix.advice("choose another name for the VM"));
    }
  }

  /** {@code yaml} already has the volume. */
  public String addedTo(String yaml) throws Refusal {

    try {
      return YamlEdit.of(yaml)
          .orElseThrow(() -> new YamlEdit.UnsafeEdit(List.of()))
          .put(at("agent"), vm.hypervisor().agent())
          .put(at("depends-on"), volume.name().value())
          .put(at("live-migration"), "true")
          .put(at("operations"), Map.of("migrate_to", Map.of("on-fail", "stay")))
          .put(at("with", "migration-hosts"), volume.migrationHosts())
          .put(at("with", "definition"), vm.definition())
          .text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw VolumeResources.manualEdit(vm.name());
    }
  }

  private List<String> at(String... keys) {
    return Stream.concat(Stream.of("resources", vm.name().value()), Stream.of(keys)).toList();
  }
}
