package ha.cli.command.config;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.cli.CommandFailure;
import ha.cli.command.support.SimilarNames;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.ParameterKeys;
import ha.model.message.Fix;
import ha.model.vm.VmSpec;
import ha.model.yaml.ResourceEntry;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The changes that {@code hactl resource} makes to the text of a configuration. */
public final class ResourceEdits {
  private static final String RESOURCES = "resources";
  private static final String GROUP = ResourceEntry.GROUP;
  private static final String WITH = "with";

  private final GeneratedResources generated;
  private final List<ResourceId> removedVms = new ArrayList<>();
  private final List<ResourceId> removed = new ArrayList<>();
  private YamlEdit edit;

  ResourceEdits(YamlEdit edit, GeneratedResources generated) {
    this.generated = generated;
    this.edit = edit;
  }

  /** The VMs that have moved from the section {@code vms} to {@code resources}. */
  List<ResourceId> removedVms() {
    return List.copyOf(removedVms);
  }

  /** The resources that were removed by name, with their members. */
  List<ResourceId> removed() {
    return List.copyOf(removed);
  }

  String text() {
    return edit.text();
  }

  /** Adds a resource, at the end of a group if one is named. A missing group is created. */
  void add(String name, Optional<String> group, Map<String, Object> definition) throws UnsafeEdit {
    requireFree(name);
    if (group.isEmpty()) {
      edit = edit.put(List.of(RESOURCES, name), definition);
      return;
    }
    Optional<ResourceEntry> existing = find(group.get());
    if (group.get().equals(name)
        || existing.filter(found -> !found.value().has(GROUP)).isPresent()) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "'" + group.get() + "' is the name of a resource that is not a group",
          Fix.advice("set --group to the name of an existing group, or to a new name"));
    }
    edit =
        edit.put(
            existing
                .map(found -> found.at(GROUP, name))
                .orElse(List.of(RESOURCES, group.get(), GROUP, name)),
            definition);
  }

  /** Adds a top-level resource with one key per line. */
  public void addAsBlock(String name, Map<String, Object> definition) throws UnsafeEdit {
    requireFree(name);
    edit = GeneratedResources.put(edit, List.of(RESOURCES, name), definition);
  }

  public void setParameter(String name, String key, String value) throws UnsafeEdit {
    if (GeneratedResources.isVm(edit, name) && VmSpec.REPLACED_PARAMETERS.contains(key)) {
      if (value.strip().equals(generated.parameters(name).getOrDefault(key, "").strip())) {
        return;
      }
      edit = generated.withInlineVm(edit, name);
      removedVms.add(new ResourceId(name));
    }
    ResourceEntry resource = require(name);
    edit = edit.put(resource.at(WITH, spelling(resource, key)), value);
  }

  void setOption(String name, String key, String value) throws UnsafeEdit {
    ResourceEntry resource = require(name);
    edit = edit.put(optionPath(resource, key).orElse(resource.at(key)), value);
  }

  /** Removes a parameter or an option. */
  void unset(String name, String key) throws UnsafeEdit {
    ResourceEntry resource = require(name);
    String parameter = spelling(resource, key);
    Optional<Yaml> with =
        resource.value().get(WITH).filter(parameters -> parameters.has(parameter));
    Optional<List<String>> option = optionPath(resource, key);
    if (with.isEmpty() && option.isEmpty() && GeneratedResources.isVm(edit, name)) {
      if (key.equals("live-migration")) {
        // Scripts turn it off this way, because "vm create" used to write the option.
        setOption(name, key, "false");
        return;
      }
      if (key.equals("migration-hosts")) {
        return; // The VM already uses the default.
      }
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "the VM '" + name + "' does not set '" + key + "'",
          Fix.advice("to override a default of the section 'vms', set a value with --option"));
    }
    if (with.isPresent() == option.isPresent()) {
      String problem =
          with.isPresent()
              ? "' has both a parameter and an option '"
              : "' does not directly set a parameter or option named '";
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "'" + name + problem + key + "'",
          Fix.hactl("config", "edit"));
    }
    boolean lastParameter = with.filter(parameters -> parameters.entries().size() == 1).isPresent();
    edit =
        edit.remove(
            option.orElse(lastParameter ? resource.at(WITH) : resource.at(WITH, parameter)));
  }

  /** A parameter may have two spellings, but the file may contain only one of them. */
  private static String spelling(ResourceEntry resource, String parameter) {
    return resource
        .value()
        .text("agent")
        .flatMap(agent -> ParameterKeys.ofAgent(AgentRef.parse(agent)).find(parameter))
        .stream()
        .flatMap(key -> Stream.of(key.name(), key.releasedName()))
        .filter(name -> resource.value().get(WITH).filter(with -> with.has(name)).isPresent())
        .findFirst()
        .orElse(parameter);
  }

  /** The place of an option that is set. The options of a clone may be nested under its key. */
  private static Optional<List<String>> optionPath(ResourceEntry resource, String key) {
    return resource.value().has(key)
        ? Optional.of(resource.at(key))
        : ResourceEntry.CLONES.stream()
            .filter(
                clone -> resource.value().get(clone).filter(nested -> nested.has(key)).isPresent())
            .findFirst()
            .map(clone -> resource.at(clone, key));
  }

  /**
   * Removes a resource with its members, and a group with its last member.
   *
   * @return true if constraints or tags were changed too
   */
  public boolean remove(String name) throws UnsafeEdit {
    Optional<String> owner = GeneratedResources.ownerOf(edit, name);
    if (owner.isPresent()) {
      throw new CommandFailure(
          Kind.INVALID,
          VolumeError.VOLUME_IN_USE,
          "the volume '" + name + "' is still used by " + owner.get(),
          Fix.hactl("vm", "remove", owner.get()));
    }
    if (GeneratedResources.isVm(edit, name)) {
      edit = generated.withVolume(edit, name);
    }
    YamlEdit withoutResource = require(name).removedFrom(edit);
    Set<String> remaining = ResourceEntry.allNames(withoutResource);
    ResourceEntry.allNames(edit).stream()
        .filter(one -> !remaining.contains(one))
        .forEach(one -> removed.add(new ResourceId(one)));
    edit = ResourceEntry.withoutReferences(edit, withoutResource);
    return !edit.text().equals(withoutResource.text());
  }

  private void requireFree(String name) {
    if (find(name).isPresent()) {
      throw new CommandFailure(
          RequestError.RESOURCE_EXISTS,
          "the resource '" + name + "' already exists",
          Fix.advice("choose another name"),
          Fix.hactl("resource", "set", name, "PARAMETER=VALUE"));
    }
  }

  private Optional<ResourceEntry> find(String name) {
    return ResourceEntry.find(edit, name);
  }

  /** Adds the entry of a VM's volume if the name is that of the volume or of its clone. */
  private ResourceEntry require(String name) throws UnsafeEdit {
    Optional<String> owner = GeneratedResources.ownerOf(edit, name);
    if (owner.isPresent()) {
      edit = generated.withVolume(edit, owner.get());
    }
    return find(name)
        .orElseThrow(() ->
            SimilarNames.notFound("resource", name, List.copyOf(ResourceEntry.allNames(edit))));
  }
}
