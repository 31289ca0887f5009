package ha.setup;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.vm.VmSpec;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlRename;
import ha.model.yaml.syntax.YamlRename.RenamedWord;
import ha.setup.preflight.SetupCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Gives the place of a node in the configuration to a server with another name. */
public record NodeRename(String from, String to) {
  /** These keys have names of users or other free text, which may equal the name of a node. */
  private static final Set<String> UNRELATED =
      Set.of(
          "access",
          "alerts",
          "backup",
          "cloud-init",
          "with",
          "user",
          "name",
          "address",
          "links",
          "disks",
          "networks",
          "volume-group",
          "description");

  /** The new node keeps only the BMC, because any other fence device may not control it. */
  public String applyTo(String text) throws SetupFailure {
    Definitions before = NodeAdmission.read(text);
    try {
      YamlEdit edit = YamlEdit.of(text).orElseThrow();
      for (Map.Entry<ResourceId, VmSpec> vm : before.vms().entrySet()) {
        edit = withoutCreationKeys(edit, vm.getKey().value(), vm.getValue());
      }
      edit = edit.put(List.of("nodes", from, "fence"), List.of(from + "-bmc"));
      String next = new SecondVote(to).withheldIn(renamed(edit));
      if (!NodeAdmission.read(next).primitives().stream()
          .map(ResourceDefinition::id)
          .toList()
          .equals(before.primitives().stream().map(ResourceDefinition::id).toList())) {
        throw new YamlEdit.UnsafeEdit(List.of("resources", from));
      }
      return next;
    } catch (YamlEdit.UnsafeEdit e) {
      throw new SetupFailure(
          SetupCode.SETUP_CONFIG_INVALID,
          "cannot rename %s to %s without changing '%s'".formatted(from, to, e.getMessage()),
          "give the new server the name " + from);
    }
  }

  /** They only applied to the creation of the VM. The cluster state has the nodes of its disks. */
  private YamlEdit withoutCreationKeys(YamlEdit start, String vm, VmSpec spec)
      throws YamlEdit.UnsafeEdit {
    YamlEdit edit = start;
    if (spec.storageNodes().contains(new NodeName(from))) {
      boolean only =
          spec.values().keySet().stream().filter(key -> key.startsWith("storage.")).count() == 1;
      edit =
          edit.remove(
              only
                  ? List.of(VmSpec.SECTION, vm, "storage")
                  : List.of(VmSpec.SECTION, vm, "storage", "nodes"));
    }
    for (String disk : spec.disks()) {
      if (spec.imageNode(disk).equals(Optional.of(new NodeName(from)))) {
        edit = edit.remove(List.of(VmSpec.SECTION, vm, "disks", disk, "image-node"));
      }
    }
    return edit;
  }

  private String renamed(YamlEdit edit) throws YamlEdit.UnsafeEdit {
    Map<String, String> names =
        Map.of(
            from,
            to,
            from + "-bmc",
            to + "-bmc",
            FirstServer.secretOf(from),
            FirstServer.secretOf(to));
    YamlRename rename = new YamlRename(edit);
    Map<SourcePosition, RenamedWord> words = new HashMap<>();
    forEachWord(
        rename.root(),
        false,
        (position, word) -> {
          if (names.containsKey(word)) {
            words.put(position, new RenamedWord(word, names.get(word)));
          }
        });
    return rename.replace(words).text();
  }

  /** With {@code named}, the keys of the value are names that the user has chosen. */
  private static void forEachWord(
      Yaml value, boolean named, BiConsumer<SourcePosition, String> action) {
    value.asText().ifPresent(text -> action.accept(value.position(), text));
    if (value instanceof Yaml.Sequence list) {
      list.items().forEach(item -> forEachWord(item, false, action));
    }
    for (Yaml.Entry entry : value.entries()) {
      if (named || !UNRELATED.contains(entry.key())) {
        action.accept(entry.position(), entry.key());
        forEachWord(
            entry.value(), List.of("nodes", "resources", "vms").contains(entry.key()), action);
      }
    }
  }
}
