package ha.storage.host;

import ha.api.Replica;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdOptions;
import ha.host.drbd.DrbdStatistics;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.secret.ReplicaSecret;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives this node's replicas their current secrets, first in the file and then in the kernel. DRBD
 * uses a secret only in a handshake, so a connection continues.
 *
 * <p>The nodes need no protocol: two members have authenticated each other with the keys from which
 * they derive the secret. Replicas that disconnect between their updates reconnect after the second
 * one. That includes the volumes of jobs, which may be waiting for this connection. Not
 * thread-safe.
 */
final class SecretUpdates {
  private final NodeName self;
  private final StorageHost host;
  private final BooleanSupplier migrating;

  /** By volume ID. A start can read the old file, so each change of the replica needs a query. */
  private final Map<String, VerifiedSecret> verified = new HashMap<>();

  private record VerifiedSecret(ReplicaSecret secret, Optional<Replica> replica) {}

  SecretUpdates(NodeName self, StorageHost host, BooleanSupplier migrating) {
    this.self = self;
    this.host = host;
    this.migrating = migrating;
  }

  /**
   * Returns the problems.
   *
   * @param effective the configuration with the overrides applied
   */
  List<String> run(CoreSnapshot state, Supplier<Definitions> effective)
      throws InterruptedException {
    List<ManagedVolume> volumes =
        Stream.concat(
                state.record().volumes().stream(),
                state.record().jobs().stream()
                    .filter(job -> job.state().isActive())
                    .flatMap(job -> job.plan().volumes().stream()))
            .filter(volume -> !volume.hasFiles() && volume.nodes().contains(self))
            .toList();
    verified.keySet().retainAll(volumes.stream().map(ManagedVolume::id).toList());
    List<String> problems = new ArrayList<>();
    for (ManagedVolume volume : volumes) {
      try {
        update(volume, state, effective);
      } catch (IOException e) {
        problems.add(volume.name() + ": cannot set its DRBD secret: " + e.getMessage());
      }
    }
    return problems;
  }

  private void update(ManagedVolume volume, CoreSnapshot state, Supplier<Definitions> effective)
      throws IOException, InterruptedException {
    ReplicaSecret secret = host.secrets().of(volume).orElse(null);
    String file = secret == null ? "" : file(volume);
    if (secret == null || file.isEmpty()) {
      return;
    }
    var wanted =
        new VerifiedSecret(secret, Replica.of(state.record().attributes(), volume.name(), self));
    boolean written = file.equals(SecretLines.with(file, secret));
    if (written && wanted.equals(verified.get(volume.id()))) {
      return;
    }
    verified.remove(volume.id());
    Definitions definitions = effective.get();
    DrbdDevice drbd = new DrbdDevice(new StorageTools(host), volume);
    if (state.isUnmanaged(volume.provider(), self, definitions)
        || (!written && !canPeerFollow(drbd, state, definitions))) {
      return;
    }
    if (!written) {
      write(volume, secret);
    }
    if (updateKernel(drbd, secret)) {
      verified.put(volume.id(), wanted);
    }
  }

  /** A peer that is off gets its secret when it returns. One that only lacks its daemon cannot. */
  private static boolean canPeerFollow(DrbdDevice drbd, CoreSnapshot state, Definitions effective)
      throws IOException, InterruptedException {
    ManagedVolume volume = drbd.volume();
    return volume.nodes().stream()
            .noneMatch(node -> state.isUnmanaged(volume.provider(), node, effective))
        && (state.record().members().keySet().containsAll(volume.nodes())
            || !drbd.is(DrbdStatistics::isConnected));
  }

  /** Empty unless it is this volume's file, with this peer. */
  private String file(ManagedVolume volume) throws IOException, InterruptedException {
    return host.read(DrbdConfigFile.path(volume))
        .filter(text -> text.startsWith(DrbdConfigFile.mark(volume)))
        .filter(text -> volume.nodes().stream().allMatch(node -> SecretLines.names(text, node)))
        .orElse("");
  }

  /** The lock keeps a job's change from being lost; see {@link DrbdDevice#writeConfiguration}. */
  private void write(ManagedVolume volume, ReplicaSecret secret)
      throws IOException, InterruptedException {
    synchronized (host) {
      String file = file(volume);
      if (!file.isEmpty()) {
        host.write(DrbdConfigFile.path(volume), SecretLines.with(file, secret));
      }
    }
  }

  /** Returns false if the update has to wait for the end of a migration. */
  private boolean updateKernel(DrbdDevice drbd, ReplicaSecret secret)
      throws IOException, InterruptedException {
    DrbdStatistics state = drbd.statistics().orElse(null);
    if (state == null) {
      return true;
    }
    DrbdOptions shown = drbd.tools().query(DrbdDriver.options(drbd.name()));
    // DRBD 8.4 has no options while it is StandAlone, and then connects with those in the file.
    if (!shown.hasNetOptions() || ReplicaSecret.in(shown.text()).equals(Optional.of(secret))) {
      return true;
    }
    // DRBD sends allow-two-primaries to the peer with every change of a network option.
    if (state.isConnected()
        && !drbd.volume().hasClusterFileSystem()
        && (shown.allowsTwoPrimaries() || migrating.getAsBoolean())) {
      return false;
    }
    try {
      drbd.tools().run(DrbdDriver.setSecret(drbd.name(), secret));
    } catch (IOException e) {
      // A handshake with the old secret may just have failed.
      if (drbd.is(now -> !now.connection().equals("StandAlone"))) {
        throw e;
      }
      return false;
    }
    return true;
  }
}
