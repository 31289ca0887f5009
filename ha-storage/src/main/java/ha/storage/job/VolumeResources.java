package ha.storage.job;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.message.Fix;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.model.yaml.ResourceEntry;
import ha.model.yaml.syntax.YamlEdit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a volume's resources to the text of the configuration, or removes them. */
public record VolumeResources(JobContext context, ManagedVolume volume) {
  /** The OCFS2 cluster name that a job uses; also the default of the agent {@code o2cb}. */
  public static final String OCFS2_CLUSTER = "ocfs2";

  private static final ResourceId STACK = new ResourceId("ocfs2-stack");
  private static final String RESOURCES = "resources";
  private static final Map<String, String> INTERLEAVED = Map.of("interleave", "true");

  /** The resource that runs the cluster stack of OCFS2, if the configuration has one. */
  public static Optional<ResourceDefinition.Primitive> ocfs2Stack(Definitions definitions) {
    return definitions.primitives().stream()
        .filter(p ->
            AgentTrait.LOCK_MANAGER.argument(p.agent().toString()).equals(Optional.of("ocfs2")))
        .findFirst();
  }

  public String added() throws Refusal {
    for (ResourceId id : volume.resources()) {
      if (context.defines(id)) {
        throw new Refusal(
            VolumeError.VOLUME_EXISTS,
            "the configuration already has a resource named '" + id + "'",
            Fix.advice("choose another name for the volume"));
      }
    }
    try {
      YamlEdit edit = put(edit(), volume.name(), drbd());
      List<String> needs = new ArrayList<>(List.of(volume.name().value()));
      if (volume.hasClusterFileSystem()) {
        Optional<ResourceId> stack = ocfs2Stack(context.definitions()).map(ResourceDefinition::id);
        edit = stack.isPresent() ? edit : put(edit, STACK, stack());
        needs.add(stack.orElse(STACK).value());
      }
      Optional<VolumeFileSystem> fileSystem = volume.fileSystem();
      return fileSystem.isEmpty()
          ? edit.text()
          : put(edit, volume.mountResource(), mount(fileSystem.get(), needs)).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw manualEdit(volume.name());
    }
  }

  /** Gives a VM's volume its own entry in the section {@code resources}, unless it has one. */
  public YamlEdit listedIn(YamlEdit edit) throws YamlEdit.UnsafeEdit {
    return volume.hasFiles() || ResourceEntry.find(edit, volume.name().value()).isPresent()
        ? edit
        : put(edit, volume.name(), drbd());
  }

  /** Updates an {@code only-on} that excludes the node of a new replica. */
  public String allowedOnReplicas() throws Refusal {
    YamlEdit edit = edit();
    boolean excludes =
        edit.root()
            .get(RESOURCES)
            .flatMap(all -> all.get(volume.name().value()))
            .flatMap(entry -> entry.get("only-on"))
            .filter(value ->
                !value.items().stream()
                    .flatMap(item -> item.asText().stream())
                    .toList()
                    .containsAll(nodes()))
            .isPresent();
    try {
      return excludes
          ? put(edit, volume.name(), Map.of("only-on", nodes())).text()
          : context.yaml();
    } catch (YamlEdit.UnsafeEdit e) {
      throw manualEdit(volume.name());
    }
  }

  public void requireNoUsers() throws Refusal {
    requireNoUsersExcept(List.of());
  }

  public void requireNoUsersExcept(List<ResourceId> allowed) throws Refusal {
    List<ResourceId> users =
        users(volume.resources()).stream().filter(id -> !allowed.contains(id)).toList();
    if (!users.isEmpty()) {
      throw new Refusal(
          VolumeError.VOLUME_IN_USE,
          "the volume '" + volume.name() + "' is still used by " + Phrases.list(users),
          removalOf(users.getFirst()));
    }
  }

  private Fix removalOf(ResourceId user) {
    VmSpec vm = context.definitions().vms().get(user);
    if (vm == null || vm.fileSystem().isEmpty()) {
      return Fix.hactl("resource", "remove", user);
    }
    return volume.hasFiles()
        ? Fix.hactl("vm", "remove", user)
        : Fix.hactl("vm", "remove", user, "--delete-disks");
  }

  /** Refuses while another resource needs the volume. */
  public String removed() throws Refusal {
    if (isAwaitedByVm()) {
      return context.yaml();
    }
    requireNoUsers();
    return removedFrom(context.yaml());
  }

  /** For the text that an earlier step of the job will leave. */
  public String removedFrom(String yaml) throws Refusal {
    List<ResourceId> gone = new ArrayList<>(volume.resources());
    if (volume.hasClusterFileSystem() && gone.containsAll(users(List.of(STACK)))) {
      gone.add(STACK);
    }
    try {
      YamlEdit start = YamlEdit.of(yaml).orElseThrow(() -> manualEdit(volume.name()));
      YamlEdit edit = start;
      for (ResourceId id : gone) {
        if (edit.root().get(RESOURCES).filter(all -> all.has(id.value())).isPresent()) {
          edit = edit.remove(List.of(RESOURCES, id.value()));
        } else if (context.defines(id)) {
          throw manualEdit(volume.name());
        }
      }
      return ResourceEntry.withoutReferences(start, edit).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw manualEdit(volume.name());
    }
  }

  /** True if the volume remains from the failed creation of a VM that is still configured. */
  private boolean isAwaitedByVm() {
    return !volume.complete()
        && context.definitions().vms().entrySet().stream()
            .anyMatch(vm ->
                vm.getValue().existingVolume().isEmpty()
                    && vm.getValue().volume(vm.getKey()).equals(volume.name()));
  }

  /** Resources that are tied to these by a constraint, or that name their device or directory. */
  private List<ResourceId> users(List<ResourceId> own) {
    Set<ResourceId> names = new TreeSet<>(own);
    context.definitions().resources().values().stream()
        .filter(top ->
            top instanceof ResourceDefinition.Clone clone && own.contains(clone.child().id()))
        .forEach(clone -> names.add(clone.id()));
    Set<ResourceId> users = new TreeSet<>();
    for (Constraint constraint : context.definitions().constraints()) {
      List<ResourceId> named = constraint.named();
      boolean onlyDependent =
          (constraint instanceof Constraint.Order || constraint instanceof Constraint.Colocation)
              && !names.contains(named.getFirst());
      if (!onlyDependent && !Collections.disjoint(named, names)) {
        users.addAll(named);
      }
    }
    context
        .definitions()
        .vms()
        .forEach((vm, spec) -> {
          if (volume.hasFiles() && spec.volume(vm).equals(volume.name())) {
            users.add(vm);
          }
        });
    if (volume.hasFiles() || own.contains(volume.name())) {
      context.definitions().primitives().stream()
          .filter(other ->
              namesAPath(other)
                  || DrbdVolumes.name(other).equals(Optional.of(volume.name().value())))
          .forEach(user -> users.add(user.id()));
    }
    users.removeAll(names);
    return List.copyOf(users);
  }

  private boolean namesAPath(ResourceDefinition.Primitive resource) {
    Stream<String> paths =
        Stream.concat(
            Stream.concat(
                volume.disks().stream().map(ManagedVolume::device),
                Stream.of("/dev/drbd/by-res/" + volume.name())),
            volume.fileSystem().map(VolumeFileSystem::directory).stream());
    Pattern path =
        Pattern.compile(
            paths
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w./-])(", ")(?![\\w.-])")));
    return !resource.agent().has(AgentTrait.OBSERVER)
        && AttributeSet.withoutRule(resource.parameters()).values().stream()
            .anyMatch(path.asPredicate());
  }

  private Map<String, Object> drbd() {
    Map<String, String> promotable = new LinkedHashMap<>();
    promotable.put(OptionNames.Resource.CLONE_MAX, "2");
    promotable.put(OptionNames.Resource.NOTIFY, "true");
    if (volume.hasClusterFileSystem()) {
      promotable.put(OptionNames.Resource.PROMOTED_MAX, "2");
      promotable.putAll(INTERLEAVED);
    } else if (volume.fileSystem().isEmpty()) {
      promotable.put(OptionNames.Resource.PROMOTE_FOR_MIGRATION, "true");
    }
    Map<String, Object> resource = resource("drbd", Map.of("resource", volume.name().value()));
    resource.put("promotable", promotable);
    if (!volume.isSingle()) {
      resource.put("only-on", nodes());
    }
    return resource;
  }

  /**
   * With a shorter {@code dead-after}, the survivor would reset itself while it waits for a fence.
   */
  private Map<String, Object> stack() {
    Map<String, Object> resource =
        resource("o2cb", Map.of("cluster", OCFS2_CLUSTER, "dead-after", "24h"));
    resource.put("clone", pair());
    resource.put("only-on", nodes());
    return resource;
  }

  private Map<String, Object> mount(VolumeFileSystem fileSystem, List<String> needs) {
    Map<String, Object> resource =
        resource(
            "filesystem",
            Map.of(
                "device",
                volume.device(),
                "directory",
                fileSystem.directory(),
                "type",
                fileSystem.type().text()));
    if (volume.hasClusterFileSystem()) {
      resource.put("clone", pair());
      // A mount waits for the journal recovery, and can fail because of the other node.
      resource.put(OptionNames.Resource.FAILURE_TIMEOUT, "5min");
      resource.put("operations", Map.of("start", Map.of("timeout", "3min")));
    }
    resource.put("depends-on", needs);
    return resource;
  }

  private static Map<String, String> pair() {
    Map<String, String> options = new TreeMap<>(INTERLEAVED);
    options.put(OptionNames.Resource.CLONE_MAX, "2");
    return options;
  }

  private List<String> nodes() {
    return volume.nodes().stream().map(NodeName::value).toList();
  }

  private static Map<String, Object> resource(String agent, Map<String, String> parameters) {
    Map<String, Object> resource = new LinkedHashMap<>();
    resource.put("agent", agent);
    resource.put("with", new TreeMap<>(parameters));
    return resource;
  }

  /** One key per line, as an administrator would write it. */
  private static YamlEdit put(YamlEdit start, ResourceId id, Map<String, Object> resource)
      throws YamlEdit.UnsafeEdit {
    YamlEdit edit = start;
    for (Map.Entry<String, Object> entry : resource.entrySet()) {
      edit = edit.put(List.of(RESOURCES, id.value(), entry.getKey()), entry.getValue());
    }
    return edit;
  }

  private YamlEdit edit() throws Refusal {
    return YamlEdit.of(context.yaml()).orElseThrow(() -> manualEdit(volume.name()));
  }

  public static Refusal manualEdit(ResourceId name) {
    return new Refusal(
        RequestError.MANUAL_EDIT_REQUIRED,
        "the resources of '"
            + name
            + "' cannot be edited automatically, because of a group, YAML alias or merge key",
        Fix.hactl("config", "edit"));
  }
}
