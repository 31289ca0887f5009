package ha.vm.job;

import ha.agents.guest.ConfiguredVm;
import ha.agents.vm.VmParameters;
import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.VolumeError;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.ReadResult;
import ha.model.yaml.ResourceEntry;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.NameUses;
import ha.model.yaml.read.VmExpansion;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import ha.storage.job.VolumeResources;
import ha.vm.InlineVms;
import ha.vm.InvalidVmException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Edits one VM in the text of the configuration. Each method returns the whole new text. */
public record VmEntry(JobContext context, ResourceId name) {
  @FunctionalInterface
  private interface TextChange {
    YamlEdit apply(YamlEdit edit) throws UnsafeEdit;
  }

  /** Adds the entry, or changes only the values that differ, so that comments remain. */
  public String with(VmSpec spec) throws Refusal {
    Map<String, Object> old =
        Optional.ofNullable(context.definitions().vms().get(name))
            .map(VmSpec::toYaml)
            .orElse(Map.of());
    return edited(edit ->
        merged(
            withVolume(edit, spec.existingVolume().filter(id -> !context.defines(id))),
            path(),
            old,
            spec.toYaml()));
  }

  /** The volume stays in the configuration. */
  public String removed() throws Refusal {
    Optional<ResourceId> volume =
        Optional.ofNullable(context.definitions().vms().get(name))
            .filter(spec -> spec.existingVolume().isEmpty())
            .map(spec -> spec.volume(name));
    return edited(edit ->
        ResourceEntry.withoutReferences(edit, withVolume(entry(edit).removedFrom(edit), volume)));
  }

  /** The volume keeps its name, so it moves to the section {@code resources}. */
  public String renamed(ResourceId next) throws Refusal {
    VmSpec spec = Objects.requireNonNull(context.definitions().vms().get(name));
    return edited(start -> {
      YamlEdit edit = ResourceEntry.withoutLeftovers(start, next.value());
      if (spec.existingVolume().isEmpty()) {
        edit = entry(edit).value().has("storage") ? edit.remove(child(path(), "storage")) : edit;
        edit =
            withVolume(
                edit.put(child(path(), "volume"), spec.volume(name).value()),
                Optional.of(spec.volume(name)));
      }
      return NameUses.renameVm(edit, name, next);
    });
  }

  /** Moves the resource to the section {@code vms}, with its options and other parameters. */
  public String converted(VmSpec spec) throws Refusal {
    return edited(edit -> {
      ResourceEntry old = entry(edit);
      if (old.path().size() > 2) {
        throw new UnsafeEdit(old.path());
      }
      Map<String, Object> entry = new LinkedHashMap<>(spec.toYaml());
      boolean inherited =
          VmExpansion.withTemplates(edit.root(), old.value()).stream()
              .skip(1)
              .anyMatch(template -> template.has("live-migration"));
      if (!inherited) {
        entry.put("live-migration", "false"); // The default of a resource, but not of a VM.
      }
      entry.putAll(ResourceEntry.mapping(old.value(), "agent"));
      old.value()
          .get("with")
          .ifPresent(with ->
              entry.put(
                  "with",
                  ResourceEntry.mapping(with, VmSpec.REPLACED_PARAMETERS.toArray(String[]::new))));
      entry.remove("with", Map.of());
      if (!inherited) {
        entry.remove("live-migration", "true");
      }
      entry.remove("depends-on", spec.fileSystem().orElse(spec.volume(name)).value());
      YamlEdit moved = merged(old.removedFrom(edit), path(), Map.of(), entry);
      // The VM keeps the default timeout of a resource.
      return VmExpansion.setsStartTimeout(edit.root(), old.value())
          ? moved.put(
              List.of(VmSpec.SECTION, name.value(), "operations", "start", "timeout"), "1min")
          : moved;
    });
  }

  /** True if an older {@code hactl vm create} has written the resource. */
  public boolean isGenerated() {
    try {
      var _ = conversion();
      return true;
    } catch (Refusal e) {
      return false;
    }
  }

  /** The record for the resource's inline definition. */
  public VmRecord conversion() throws Refusal {
    ConfiguredVm vm =
        ConfiguredVm.named(context.definitions(), name)
            .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
    Optional<String> text =
        AttributeSet.withoutRule(vm.resource().parameters(), VmParameters.DEFINITION);
    List<ManagedVolume> volumes =
        new VolumeOwnership(
                context.definitions(), context.record().volumes(), _ -> Optional.empty())
            .volumesOf(name);
    if (text.isEmpty() || volumes.size() != 1) {
      throw notConvertible("it needs an inline definition and one volume, as from hactl vm create");
    }
    try {
      VmRecord record = InlineVms.convert(name, text.get(), volumes.getFirst());
      return record.with(
          specIn(converted(record.spec().with("volume", record.volume().value()))),
          record.devices());
    } catch (InvalidVmException e) {
      throw notConvertible(e.getMessage());
    }
  }

  /** The settings as the configuration reader validates and normalizes them. */
  public VmSpec specIn(String yaml) throws Refusal {
    ReadResult read = new YamlReader().lenient().read("cluster.yaml", yaml);
    if (read.definitions().isEmpty()) {
      Finding error = read.error().orElseThrow();
      throw new Refusal(
          VmErrors.invalidChange(
              name,
              error.message()
                  + (error.expected().isEmpty() ? "" : "; expected " + error.expected())
                  + (error.fix().isEmpty() ? "" : "; " + error.fix())));
    }
    return read.definitions()
        .map(all -> all.vms().get(name))
        .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
  }

  public Refusal notConvertible(String reason) {
    return new Refusal(
        VolumeError.VM_UNSUPPORTED,
        "cannot convert " + name + ": " + reason,
        Fix.advice("keep the VM as a resource, which continues to work"));
  }

  private YamlEdit withVolume(YamlEdit edit, Optional<ResourceId> id) throws UnsafeEdit {
    Optional<ManagedVolume> volume =
        id.flatMap(context.record()::volume).filter(ManagedVolume::complete);
    return volume.isEmpty() ? edit : new VolumeResources(context, volume.get()).listedIn(edit);
  }

  private static YamlEdit merged(YamlEdit start, List<String> path, Map<?, ?> old, Map<?, ?> next)
      throws UnsafeEdit {
    YamlEdit edit = start;
    for (Map.Entry<?, ?> entry : next.entrySet()) {
      List<String> at = child(path, entry.getKey());
      Object before = old.get(entry.getKey());
      if (entry.getValue() instanceof Map<?, ?> after && before instanceof Map<?, ?> existing) {
        edit = merged(edit, at, existing, after);
      } else if (!entry.getValue().equals(before)) {
        edit = edit.put(at, entry.getValue());
      }
    }
    for (Object key : old.keySet()) {
      edit = next.containsKey(key) ? edit : edit.remove(child(path, key));
    }
    return edit;
  }

  private static List<String> child(List<String> path, Object key) {
    return Stream.concat(path.stream(), Stream.of(key.toString())).toList();
  }

  private List<String> path() {
    return List.of(VmSpec.SECTION, name.value());
  }

  private ResourceEntry entry(YamlEdit edit) throws UnsafeEdit {
    return ResourceEntry.find(edit, name.value()).orElseThrow(() -> new UnsafeEdit(path()));
  }

  private String edited(TextChange change) throws Refusal {
    try {
      return change
          .apply(YamlEdit.of(context.yaml()).orElseThrow(() -> new UnsafeEdit(path())))
          .text();
    } catch (UnsafeEdit e) {
      throw VolumeResources.manualEdit(name);
    }
  }

  /** Adds the settings to the job's configuration change, and returns them normalized. */
  public VmSpec writeTo(JobDraft draft, VmSpec spec) throws Refusal {
    String yaml = with(spec);
    VmSpec valid = specIn(yaml);
    draft.check(valid.equals(spec) ? yaml : with(valid));
    return valid;
  }
}
