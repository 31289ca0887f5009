package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A leader knows the servers of each volume from its records. A file has only storage.nodes. */
public final class StorageNodes {
  private StorageNodes() {}

  /** Keeps the replicas of each typed VM on the servers that the configuration names. */
  public static Definitions apply(Definitions file) {
    List<Constraint> all = new ArrayList<>(file.constraints());
    file.vms()
        .forEach((vm, spec) -> {
          List<NodeName> named = spec.storageNodes();
          file.servers().stream()
              .filter(node -> !named.isEmpty() && !named.contains(node))
              .forEach(node -> all.add(ban(spec.volume(vm), node, Constraint.Discovery.ALWAYS)));
        });
    return file.withConstraints(all);
  }

  /** Keeps a volume or VM off a node on which it does not exist. */
  public static Constraint ban(ResourceId volume, NodeName node, Constraint.Discovery probes) {
    return new Constraint.Location(
        volume + "-not-created-on-" + node,
        new Constraint.Selector.Ids(List.of(volume)),
        Optional.empty(),
        new Constraint.Preference.OfNode(node, Score.MINUS_INFINITY),
        probes,
        SourcePosition.NONE);
  }
}
