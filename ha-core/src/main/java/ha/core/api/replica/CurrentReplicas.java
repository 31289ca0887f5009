package ha.core.api.replica;

import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.api.ReplicatedVolumes;
import ha.api.ReplicatedVolumes.Volume;
import ha.core.api.view.ApiView;
import ha.core.api.view.ReplicaReports;
import ha.model.ResourceId;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Finds the up-to-date replicas, from the agents' reports and the cluster state. */
public record CurrentReplicas(ApiView situation) {

  public ReplicatedVolumes all() {
    return of(new ReplicaReports(situation).all());
  }

  /** Also trusts old reports of members, so that a volume without a monitor can still move. */
  public ReplicatedVolumes lastReported() {
    return of(Replica.all(new NodeAttributes(situation.record().attributes())));
  }

  private ReplicatedVolumes of(SortedMap<String, List<Replica>> replicas) {
    return new ReplicatedVolumes(
        replicas.entrySet().stream()
            .map(volume -> volume(volume.getKey(), volume.getValue()))
            .toList());
  }

  private Volume volume(String resource, List<Replica> sides) {

    List<Replica> heard =
        sides.stream().filter(side -> situation.standing(side.node()) == Standing.MEMBER).toList();
    return new Volume(
        resource,
        sides.stream().map(Replica::node).toList(),
        heard.stream()
            .filter(side -> side.isUpToDate() && Replica.splitBrain(sides).isEmpty())
            .filter(side ->
                !isBehind(resource, side)
                    && getsAllWrites(
                        side,
                        sides.stream()
                            .filter(other -> heard.contains(other) || other.stale().isPresent())
                            .toList()))
            .map(Replica::node)
            .toList(),
        Optional.of(sides.stream().allMatch(Replica::isHealthy)));
  }

  private boolean isBehind(String resource, Replica side) {
    String key = ReplicaBehind.key(new ResourceId(resource), side.node());
    return situation.record().override(key).isPresent();
  }

  /** A disk that is disconnected from the Primary still reports itself as up to date. */
  private static boolean getsAllWrites(Replica side, List<Replica> sides) {
    if (!side.isPrimary()
        && !side.isInSync()
        && sides.stream().anyMatch(other -> other.stale().isPresent())) {
      return false; // The replica whose state is unknown may be writing.
    }
    long writers = sides.stream().filter(other -> !other.equals(side) && other.isPrimary()).count();
    return side.peers().stream().filter(p -> p.isConnected() && p.role().equals("Primary")).count()
        >= writers;
  }
}
