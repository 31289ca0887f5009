package ha.setup;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.vm.VmSpec;
import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.preflight.SetupCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

  private record RenamedToken(SourcePosition position, String text) {}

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

  private String renamed(YamlEdit edit) {
    Map<String, String> names =
        Map.of(
            from,
            to,
            from + "-bmc",
            to + "-bmc",
            FirstServer.secretOf(from),
            FirstServer.secretOf(to));
    String[] lines = edit.text().split("\n", -1);
    // From the right, so that the other columns stay valid.
    tokens(edit.root())
        .filter(token -> names.containsKey(token.text()))
        .distinct()
        .sorted(Comparator.comparingInt(token -> -token.position().column()))
        .forEach(token -> {
          String line = lines[token.position().line() - 1];
          int at = line.indexOf(token.text(), token.position().column() - 1);
          if (at >= 0) {
            lines[token.position().line() - 1] =
                line.substring(0, at)
                    + names.get(token.text())
                    + line.substring(at + token.text().length());
          }
        });
    return String.join("\n", lines);
  }

  private static Stream<RenamedToken> tokens(Yaml value) {
    return switch (value) {
      case Yaml.Scalar scalar -> Stream.of(new RenamedToken(scalar.position(), scalar.text()));
      case Yaml.Sequence list -> list.items().stream().flatMap(NodeRename::tokens);
      case Yaml.Mapping mapping ->
          mapping.entries().stream()
              .filter(entry -> !UNRELATED.contains(entry.key()))
              .flatMap(entry ->
                  Stream.concat(
                      Stream.of(new RenamedToken(entry.position(), entry.key())),
                      tokens(entry.value())));
    };
  }
}
