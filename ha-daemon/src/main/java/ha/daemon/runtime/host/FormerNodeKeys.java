package ha.daemon.runtime.host;

import ha.agents.AgentSettings;
import ha.api.DoctorFinding;
import ha.daemon.controller.plan.EffectiveConfig;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.setup.doctor.DoctorCode;
import ha.setup.preflight.SetupCode;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.MigrationKeys;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revokes the SSH keys with which removed nodes could still log in to this node as root. */
public final class FormerNodeKeys {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final NodeName self;
  private final MigrationKeys keys;
  private final Executor executor;

  // The core thread starts an attempt, and the attempt's thread ends it.
  private volatile boolean running;
  private volatile long completedRevision = -1;

  // Used by the core thread.
  private long attemptedRevision = -1;
  private Optional<MonoTime> lastAttempt = Optional.empty();

  FormerNodeKeys(NodeName self, MigrationKeys keys, Executor executor) {
    this.self = self;
    this.keys = keys;
    this.executor = executor;
  }

  public static FormerNodeKeys here(NodeName self) {
    return new FormerNodeKeys(
        self,
        MigrationKeys.ofRoot(new LocalStorageHost(AgentSettings.nowhere().commands(), "")),
        task -> Thread.ofPlatform().daemon().name("ssh-keys").start(task));
  }

  /**
   * Called by the core thread while this node may act. The record must be recent, because a node
   * can be added again.
   */
  public void tick(Definitions definitions, ClusterRecord record, MonoTime now) {
    long revision = record.revision().map(Revision::number).orElse(0L);
    boolean tooEarly =
        revision == attemptedRevision && now.before(lastAttempt.orElseThrow().plus(RETRY));
    if (running
        || revision == completedRevision
        || tooEarly
        || EffectiveConfig.inMaintenance(definitions, record)
        || record.override("maintenance/" + self).isPresent()) {
      return;
    }
    Set<NodeName> removed = new TreeSet<>(record.nodes().keySet());
    removed.removeAll(definitions.nodes().keySet());
    if (removed.isEmpty() || isOnLoopback(definitions)) {
      completedRevision = revision;
      return;
    }
    attemptedRevision = revision;
    lastAttempt = Optional.of(now);
    running = true;
    executor.execute(() -> revoke(removed, revision));
  }

  private void revoke(Set<NodeName> removed, long revision) {
    try {
      keys.revoke(key -> removed.contains(key.node()))
          .forEach(key ->
              LOG.info(
                  "deleted the SSH key of the removed node {} from {}", key.node(), keys.file()));
      completedRevision = revision;
    } catch (IOException e) {
      LOG.warn(
          "cannot delete the SSH keys of removed nodes from {}: {}", keys.file(), e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running = false;
    }
  }

  /** For {@code hactl doctor}. It also finds the keys of an earlier cluster. May block. */
  List<DoctorFinding> findings(Definitions definitions) {
    if (isOnLoopback(definitions)) {
      return List.of();
    }
    try {
      return keys.list().stream()
          .map(MigrationKeys.AuthorizedKey::node)
          .filter(node -> !definitions.nodes().containsKey(node))
          .distinct()
          .map(node ->
              DoctorFinding.warning(
                  DoctorCode.FORMER_NODE_SSH_KEY,
                  node + " is not a node of the cluster, but can still log in as root with SSH",
                  Fix.advice(
                      "delete the lines that end with ha-migration@%s from %s"
                          .formatted(node, keys.file()))))
          .toList();
    } catch (IOException e) {
      return List.of(
          DoctorFinding.notChecked(
              SetupCode.CHECK_SKIPPED,
              "cannot check the SSH keys of former nodes: " + e,
              Fix.advice("check that " + keys.file() + " is readable")));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /** A demo shares its host, whose keys may belong to a real cluster with the same node names. */
  private static boolean isOnLoopback(Definitions definitions) {
    return definitions.nodes().values().stream()
        .flatMap(node -> node.links().stream())
        .allMatch(link -> link.startsWith("127."));
  }
}
