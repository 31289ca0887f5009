package ha.daemon.runtime.config;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import ha.model.yaml.syntax.YamlEdit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Link addresses that this node uses instead of the configured ones until the configuration is
 * corrected. They affect only where packets go: votes, keys and the replicated log stay the same.
 */
public record LinkOverrides(List<Change> changes) {
  static final LinkOverrides NONE = new LinkOverrides(List.of());

  /** Applies only while the configuration has {@code from}, so a later change of links wins. */
  record Change(NodeName node, List<String> from, List<String> to) {}

  public LinkOverrides {
    changes = List.copyOf(changes);
  }

  private static Path file(Path stateDirectory) {
    return stateDirectory.resolve("link-overrides");
  }

  public static LinkOverrides read(Path stateDirectory) throws IOException {
    Path file = file(stateDirectory);
    try {
      return Files.exists(file) ? Json.read(Files.readAllBytes(file), LinkOverrides.class) : NONE;
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is damaged; delete it and run 'had --set-links' again", e);
    }
  }

  void write(Path stateDirectory) throws IOException {
    if (changes.isEmpty()) {
      PrivateFiles.deleteForGood(file(stateDirectory));
    } else {
      PrivateFiles.replaceForGood(file(stateDirectory), Json.bytes(this));
    }
  }

  /** Returns the addresses to use for a node that has these configured ones. */
  List<String> linksOf(NodeName node, List<String> configured) {
    return changes.stream()
        .filter(change -> change.node().equals(node) && change.from().equals(configured))
        .map(Change::to)
        .findFirst()
        .orElse(configured);
  }

  /** Returns the overrides that still apply to this configuration. */
  LinkOverrides pendingIn(Definitions definitions) {
    return new LinkOverrides(
        changes.stream().filter(c -> c.from().equals(links(definitions, c.node()))).toList());
  }

  private static List<String> links(Definitions definitions, NodeName name) {
    NodeDefinition node = definitions.nodes().get(name);
    return node == null ? List.of() : node.links();
  }

  /** Returns the configuration text with the new addresses. Comments and layout are kept. */
  String applyTo(String yaml) {
    String text = yaml;
    for (Change change : changes) {
      List<String> path = List.of("nodes", change.node().value(), "links");
      String list =
          change.to().stream().map(YamlEdit::value).collect(Collectors.joining(", ", "[", "]"));
      // A block list may start in the column of its key, but a list in brackets must be indented.
      String edited = YamlEdit.replace(text, path, list);
      text = isReadable(edited) ? edited : YamlEdit.replace(text, path, " " + list);
    }
    return text;
  }

  private static boolean isReadable(String yaml) {
    return ConfigLoader.readRecorded("configuration", yaml).definitions().isPresent();
  }
}
