package ha.daemon.api;

import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.yaml.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What nodes lack of what they were asked for, in words. The same on several nodes is said once.
 */
final class UnmetNeeds {
  private final Definitions definitions;
  private final List<MountedFileSystem> mounts;
  private final SortedMap<NodeName, NodeNeeds> needs;
  private final Map<Lack, TreeSet<NodeName>> found = new LinkedHashMap<>();

  UnmetNeeds(
      Definitions definitions, SortedMap<NodeName, NodeNeeds> needs, List<NodeLacks> answers) {
    this.definitions = definitions;
    this.mounts =
        definitions.primitives().stream().flatMap(p -> MountedFileSystem.of(p).stream()).toList();
    this.needs = needs;
    for (NodeLacks answer : answers) {
      for (Lack lack : answer.lacks()) {
        if (!comesWithOthers(lack)) {
          found.computeIfAbsent(lack, l -> new TreeSet<>()).add(answer.node());
        }
      }
    }
  }

  /** What lies on a file system or device that the cluster itself brings there is not missed. */
  private boolean comesWithOthers(Lack lack) {
    return mounts.stream()
        .map(mounted ->
            mounted.resource().id().equals(lack.resource())
                ? mounted.device()
                : mounted.directory())
        .anyMatch(path -> !path.isEmpty() && names(lack.text(), path));
  }

  private static boolean names(String text, String path) {
    return text.contains(path)
        && Pattern.compile(Pattern.quote(path) + "(?![\\w.-])").matcher(text).find();
  }

  /** Warnings, each at its resource. */
  List<Finding> findings() {
    Map<ResourceId, SourcePosition> positions =
        definitions.primitives().stream()
            .collect(Collectors.toMap(Primitive::id, Primitive::position, (a, b) -> a));
    return found.entrySet().stream()
        .map(e ->
            new Finding(
                Finding.Severity.WARNING,
                positions.getOrDefault(e.getKey().resource(), SourcePosition.NONE),
                sentence(e.getKey(), e.getValue()),
                "",
                ""))
        .toList();
  }

  /** What cannot run. */
  List<String> risks() {
    return risks(Map.of());
  }

  /** What cannot run, unless it was to run there as it is {@code already}. */
  List<String> risks(Map<NodeName, NodeNeeds> already) {
    return found.entrySet().stream()
        .filter(e -> e.getKey().prevents())
        .filter(e ->
            e.getValue().stream()
                .anyMatch(
                    node -> !need(needs, node, e.getKey()).equals(need(already, node, e.getKey()))))
        .map(e -> sentence(e.getKey(), e.getValue()))
        .toList();
  }

  private static Optional<Need> need(Map<NodeName, NodeNeeds> all, NodeName node, Lack lack) {
    return Optional.ofNullable(all.get(node)).stream()
        .flatMap(there -> there.needs().stream())
        .filter(need -> need.resource().equals(lack.resource()))
        .findFirst();
  }

  private static String sentence(Lack lack, Set<NodeName> nodes) {
    return "'"
        + lack.resource()
        + (lack.prevents() ? "' cannot run on " : "' on ")
        + Phrases.all(nodes)
        + ": "
        + lack.text();
  }
}
