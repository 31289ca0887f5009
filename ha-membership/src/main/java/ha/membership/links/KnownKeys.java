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
 * The recorded public keys of the nodes. Keys are never removed.
 *
 * @param nodes each node's key history, with the current key last
 */
public record KnownKeys(SortedMap<NodeName, List<String>> nodes) {
  /** The file name in the state directory. */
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
   * Reads the file, or returns {@link #NONE} if it does not exist.
   *
   * @throws LinksException if the file is damaged or not private
   */
  public static KnownKeys read(Path file) throws LinksException {
    try {
      return Files.exists(file) ? Json.read(KeyFile.read(file, 1 << 20), KnownKeys.class) : NONE;
    } catch (IllegalArgumentException e) {
      throw new LinksException(file + " is damaged; copy it from another node", e);
    }
  }

  /** Writes the file durably. */
  public void write(Path file) throws IOException {
    PrivateFiles.replaceForGood(file, BigEndian.utf8(Json.pretty(this)));
  }

  /** The key that each node has now. */
  public SortedMap<NodeName, NodeKey> present() {
    SortedMap<NodeName, NodeKey> present = new TreeMap<>();
    nodes.forEach((node, keys) -> present.put(node, new NodeKey(keys.getLast())));
    return present;
  }

  /** The node's key history, with the current key last. */
  public List<NodeKey> of(NodeName node) {
    return nodes.getOrDefault(node, List.of()).stream().map(NodeKey::new).toList();
  }

  /** Returns a copy in which {@code key} is the node's current key. */
  public KnownKeys with(NodeName node, NodeKey key) {
    List<String> keys = new ArrayList<>(nodes.getOrDefault(node, List.of()));
    if (keys.isEmpty() || !keys.getLast().equals(key.text())) {
      keys.add(key.text());
    }
    SortedMap<NodeName, List<String>> next = new TreeMap<>(nodes);
    next.put(node, List.copyOf(keys));
    return new KnownKeys(next);
  }

  /** Merges another node's records. For each node, the longer key history is newer and wins. */
  public KnownKeys and(KnownKeys other) {
    SortedMap<NodeName, List<String>> next = new TreeMap<>(nodes);
    other.nodes.forEach((node, theirs) ->
        next.merge(node, theirs, (ours, _) -> theirs.size() > ours.size() ? theirs : ours));
    return new KnownKeys(next);
  }
}
