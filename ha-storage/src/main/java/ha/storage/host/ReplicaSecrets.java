package ha.storage.host;

import ha.model.NodeName;
import ha.model.secret.PairTags;
import ha.model.secret.ReplicaSecret;
import ha.model.volume.ManagedVolume;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The source of this node's DRBD secrets. */
@FunctionalInterface
public interface ReplicaSecrets {
  ReplicaSecrets NONE = _ -> Optional.empty();

  /** Empty if the volume has no peer, or if the peer cannot use a secret yet. */
  Optional<ReplicaSecret> of(ManagedVolume volume);

  /**
   * @param supported false while the cluster may have a daemon that writes no secrets
   */
  static ReplicaSecrets derived(NodeName self, PairTags tags, BooleanSupplier supported) {
    return volume ->
        volume.nodes().stream()
            .filter(node -> !node.equals(self) && supported.getAsBoolean())
            .findFirst()
            .flatMap(peer -> ReplicaSecret.derive(tags, peer, volume.id()));
  }
}
