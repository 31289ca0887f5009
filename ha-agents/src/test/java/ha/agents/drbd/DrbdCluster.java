package ha.agents.drbd;

import ha.agents.ClusterView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.OutdatedCause;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The cluster as the agent of the resource "disk" on alice sees it. */
final class DrbdCluster implements ClusterView {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");

  final TreeMap<NodeName, Standing> nodes =
      new TreeMap<>(Map.of(ALICE, Standing.MEMBER, BOB, Standing.MEMBER));
  final Set<NodeName> present = new TreeSet<>(nodes.keySet());
  final SortedMap<NodeName, Long> marks = new TreeMap<>();

  /** The requests that may fence a node. */
  final List<String> declarations = new ArrayList<>();

  final Set<String> narrowLinks = new TreeSet<>();

  boolean hasLeader = true;
  boolean splitBrain;
  boolean unmanaged;

  boolean alone;

  @Override
  public boolean continuesAlone(ResourceId resource) {
    return alone;
  }

  @Override
  public Facts facts() {
    return new Facts(
        nodes, new TreeMap<>(), new TreeMap<>(Map.of(new ResourceId("disk"), Set.copyOf(present))));
  }

  @Override
  public Declaration declareBehind(
      String device, NodeName peer, Optional<Long> epoch, Duration asking) {
    if (!hasLeader) {
      return new Declaration(Optional.empty(), false, "no leader");
    }
    declarations.add(device + " on " + peer + epoch.map(e -> " " + e).orElse(""));
    marks.put(peer, 7L);
    return new Declaration(Optional.of(7L), epoch.isPresent(), "it is behind");
  }

  @Override
  public Optional<String> markOutdated(String device, NodeName node, OutdatedCause cause) {
    if (!hasLeader) {
      return Optional.of("no leader");
    }
    marks.merge(node, 1L, Long::sum);
    return Optional.empty();
  }

  @Override
  public SortedMap<NodeName, Long> outdatedReplicas(ResourceId resource) {
    return new TreeMap<>(marks);
  }

  @Override
  public boolean dropsLargePackets(String address) {
    return narrowLinks.contains(address);
  }

  @Override
  public boolean hasSplitBrain(ResourceId resource) {
    return splitBrain;
  }

  @Override
  public boolean isUnmanaged(ResourceId resource) {
    return unmanaged;
  }
}
