package ha.daemon.runtime.host;

import ha.api.DoctorFinding;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.setup.doctor.DoctorCode;
import ha.setup.preflight.SetupCode;
import ha.vm.ssh.MigrationKeys;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Revokes the SSH keys with which removed nodes could still log in to this node as root. */
public final class FormerNodeKeys {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final NodeName self;
  private final MigrationKeys keys;
  private long completedRevision = -1;

  FormerNodeKeys(NodeName self, MigrationKeys keys) {
    this.self = self;
    this.keys = keys;
  }

  public static FormerNodeKeys on(NodeHost host, NodeName self) {
    return new FormerNodeKeys(self, MigrationKeys.ofRoot(host.tools()));
  }

  public void schedule(DaemonTasks tasks) {
    PeriodicTask task =
        tasks.repeatWhile("ssh-keys", RETRY, Urgency.URGENT, this::mayRevoke, this::revoke);
    tasks.onChange((before, after) -> {
      if (before.revision() != after.revision()) {
        task.runSoon();
      }
    });
  }

  /** The record must be recent, because a node can be added again. */
  private boolean mayRevoke(CoreSnapshot state) {
    Definitions definitions = state.definitions().orElseThrow();
    ClusterRecord record = state.record();
    return state.recent()
        && !definitions.nodes().keySet().containsAll(record.nodes().keySet())
        && !record.inMaintenance(definitions)
        && record.maintenance(self).isEmpty()
        && !isOnLoopback(definitions);
  }

  private void revoke(CoreSnapshot state) throws InterruptedException {
    long revision = state.revision();
    if (revision == completedRevision) {
      return;
    }
    Set<NodeName> removed = new TreeSet<>(state.record().nodes().keySet());
    removed.removeAll(state.definitions().orElseThrow().nodes().keySet());
    try {
      keys.revoke(key -> removed.contains(key.node()))
          .forEach(key ->
              LOG.info(
                  "deleted the SSH key of the removed node {} from {}", key.node(), keys.file()));
      completedRevision = revision;
    } catch (IOException e) {
      LOG.warn(
          "cannot delete the SSH keys of removed nodes from {}: {}", keys.file(), e.getMessage());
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
