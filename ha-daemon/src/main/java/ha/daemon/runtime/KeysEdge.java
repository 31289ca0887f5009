package ha.daemon.runtime;

import ha.api.NodeStatus.KeyOwner;
import ha.api.NodeStatus.OtherKey;
import ha.daemon.secret.NodeKeys;
import ha.membership.links.KeyTrouble;
import ha.membership.links.KnownKeys;
import ha.membership.links.Links;
import ha.membership.links.LinksException;
import ha.membership.links.NodeKey;
import ha.model.NodeName;
import ha.model.json.Json;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Joins the nodes' own keys to the links, which are opened after the keys were read. */
final class KeysEdge implements NodeKeys.Heard {
  private final NodeKeys keys;
  private final CompletableFuture<Links> links = new CompletableFuture<>();

  /** What each peer has been told since it was last heard anew. */
  private final Map<NodeName, KnownKeys> told = new ConcurrentHashMap<>();

  KeysEdge(NodeName self, Path stateDirectory) throws LinksException {
    keys = new NodeKeys(self, stateDirectory, this);
  }

  NodeKeys keys() {
    return keys;
  }

  void opened(Links open) {
    links.complete(open);
  }

  /** It may be another process, or have missed something. */
  void heardAnew(NodeName peer) {
    told.remove(peer);
  }

  /** Once a second, on a thread that may wait for the disk. */
  void look() {
    keys.look();
    KnownKeys known = keys.known();
    for (NodeName peer : proven().keySet()) {
      if (known.nodes().containsKey(peer)
          && !known.equals(told.put(peer, known))
          && !links.join().send(peer, Json.bytes(new DaemonMessage.Keys(known)))) {
        told.remove(peer);
      }
    }
  }

  static OtherKey inWordsOfApi(KeyTrouble trouble) {
    return switch (trouble) {
      case KeyTrouble.Refused r ->
          new OtherKey(
              r.peerIsHeard() ? KeyOwner.IMPOSTOR : KeyOwner.THAT_NODE,
              r.shown().map(NodeKey::text),
              r.from().getAddress().getHostAddress());
      case KeyTrouble.Unwelcome u ->
          new OtherKey(KeyOwner.THIS_NODE, Optional.of(u.own().text()), u.self().value());
    };
  }

  @Override
  public Map<NodeName, NodeKey> proven() {
    return links.join().provenKeys();
  }

  @Override
  public boolean isThere(NodeName node) {
    return links.join().status().stream().anyMatch(link -> link.peer().equals(node) && link.up());
  }

  @Override
  public void know(Map<NodeName, NodeKey> known) {
    links.join().know(known);
  }
}
