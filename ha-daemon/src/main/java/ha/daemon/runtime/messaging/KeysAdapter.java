package ha.daemon.runtime.messaging;

import ha.api.NodeStatus.KeyOwner;
import ha.api.NodeStatus.OtherKey;
import ha.daemon.secret.NodeKeys;
import ha.membership.links.KeyMismatch;
import ha.membership.links.KnownKeys;
import ha.membership.links.LinkStatus;
import ha.membership.links.Links;
import ha.membership.links.LinksException;
import ha.membership.links.NodeKey;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Connects the node keys to the links, which are opened after the keys are loaded. */
public final class KeysAdapter implements NodeKeys.Heard {
  private final NodeName self;
  private final NodeKeys keys;
  private final CompletableFuture<Links> links = new CompletableFuture<>();

  /** The keys last sent to each peer since it reconnected. */
  private final Map<NodeName, KnownKeys> told = new ConcurrentHashMap<>();

  private final Map<NodeName, Incarnation> processes = new ConcurrentHashMap<>();

  public KeysAdapter(NodeName self, Path stateDirectory) throws LinksException {
    this.self = self;
    keys = new NodeKeys(self, stateDirectory, this);
  }

  public NodeKeys keys() {
    return keys;
  }

  void opened(Links open) {
    links.complete(open);
  }

  /** Schedules a resend, because the peer may have missed an update. */
  void onLinkUp(NodeName peer) {
    told.remove(peer);
  }

  /** Detects a restart that was too quick for the link to go down. */
  void heard(NodeName peer, Incarnation process) {
    if (!process.equals(processes.put(peer, process))) {
      onLinkUp(peer);
    }
  }

  /** Call this once per second, on a thread that may block on the disk. */
  public void checkKeys() {
    keys.look();
    KnownKeys known = keys.known();
    for (NodeName peer : toTell()) {
      if (known.nodes().containsKey(peer)
          && !known.equals(told.put(peer, known))
          && !links.join().send(peer, Json.bytes(new DaemonMessage.Keys(known)))) {
        told.remove(peer);
      }
    }
  }

  private List<NodeName> toTell() {
    Set<NodeName> proven = proven().keySet();
    if (proven.size() < ClusterSettings.FEW_NODES) {
      return List.copyOf(proven);
    }
    TreeSet<NodeName> there = new TreeSet<>();
    links.join().status().stream().filter(LinkStatus::up).forEach(link -> there.add(link.peer()));
    return passingOn(self, there);
  }

  /**
   * The 1st, 2nd, 4th, 8th … node after {@code self} by name, wrapping around. Each forwards in the
   * same way, so an update reaches 32 nodes in five steps with a sixth of the messages.
   */
  static List<NodeName> passingOn(NodeName self, NavigableSet<NodeName> others) {
    List<NodeName> round = new ArrayList<>(others.tailSet(self, false));
    round.addAll(others.headSet(self, false));
    List<NodeName> some = new ArrayList<>();
    for (int place = 1; place <= round.size(); place *= 2) {
      some.add(round.get(place - 1));
    }
    return some;
  }

  static OtherKey toApi(KeyMismatch trouble) {
    return switch (trouble) {
      case KeyMismatch.Refused r ->
          new OtherKey(
              r.peerIsHeard() ? KeyOwner.IMPOSTOR : KeyOwner.THAT_NODE,
              Optional.of(r.shown().text()),
              r.from().getAddress().getHostAddress());
      case KeyMismatch.RefusedByPeer u ->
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
    links.join().pinKeys(known);
  }
}
