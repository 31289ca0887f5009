package ha.membership.links;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys by which a node knows the others. Nothing is ever taken out.
 *
 * @param nodes the keys that each has had, the present one last
 */
public record KnownKeys(SortedMap<NodeName, List<String>> nodes) {
  /** Its file in the state directory. */
  public static final String FILE = "known-keys";

  public static final KnownKeys NONE = new KnownKeys(new TreeMap<>());

  public KnownKeys {
    nodes = FixedMap.copyOf(nodes);
    nodes.forEach((node, keys) -> {
      if (keys.stream().map(NodeKey::new).toList().isEmpty()) {
        throw new IllegalArgumentException(node + " has no key");
      }
    });
  }

  /**
   * What a file holds; none if it is not there.
   *
   * @throws LinksException if it is damaged, or others could have written it
   */
  public static KnownKeys read(Path file) throws LinksException {
    try {
      return Files.exists(file) ? Json.read(KeyFile.read(file, 1 << 20), KnownKeys.class) : NONE;
    } catch (IllegalArgumentException e) {
      throw new LinksException(file + " is damaged; copy it from another node", e);
    }
  }

  /** When this returns, a loss of power changes nothing. */
  public void write(Path file) throws IOException {
    PrivateFiles.replaceForGood(file, BigEndian.utf8(Json.pretty(this)));
  }

  /** The key that each node has now. */
  public SortedMap<NodeName, NodeKey> present() {
    SortedMap<NodeName, NodeKey> present = new TreeMap<>();
    nodes.forEach((node, keys) -> present.put(node, new NodeKey(keys.getLast())));
    return present;
  }

  /** The keys that a node has had, the present one last. */
  public List<NodeKey> of(NodeName node) {
    return nodes.getOrDefault(node, List.of()).stream().map(NodeKey::new).toList();
  }

  /** The node has this key from now on. */
  public KnownKeys with(NodeName node, NodeKey key) {
    List<String> keys = new ArrayList<>(nodes.getOrDefault(node, List.of()));
    if (keys.isEmpty() || !keys.getLast().equals(key.text())) {
      keys.add(key.text());
    }
    SortedMap<NodeName, List<String>> next = new TreeMap<>(nodes);
    next.put(node, List.copyOf(keys));
    return new KnownKeys(next);
  }

  /** With what another node knows better: of whom it has seen more keys, it has the newer. */
  public KnownKeys and(KnownKeys other) {
    SortedMap<NodeName, List<String>> next = new TreeMap<>(nodes);
    other.nodes.forEach((node, theirs) ->
        next.merge(node, theirs, (ours, _) -> theirs.size() > ours.size() ? theirs : ours));
    return new KnownKeys(next);
  }
}
