package ha.storage.host;

import static ha.storage.host.TestVolumes.WEB;

import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.jobs.TestLeader;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.yaml.YamlReader;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The cluster state and the secrets for the tests of one volume on alice and bob. */
final class SecretPair {
  private SecretPair() {}

  /** Another {@code nodeKeys} stands for a reinstalled server. */
  static ReplicaSecrets secrets(NodeName self, String nodeKeys) {
    return ReplicaSecrets.derived(
        self,
        (peer, text) ->
            Optional.of(Sha256.hex(nodeKeys + Stream.of(self, peer).sorted().toList() + text)),
        () -> true);
  }

  static void addVolume(TestLeader leader) {
    leader.commit(List.of(new LedgerEntry.VolumeChanged(leader.now, WEB.name(), Optional.of(WEB))));
  }

  static void beginTerm(TestLeader leader, NodeName... members) {
    SortedMap<NodeName, Incarnation> lives = new TreeMap<>();
    List.of(members).forEach(node -> lives.put(node, new Incarnation(1)));
    Term next = new Term(leader.now.getEpochSecond());
    leader.commit(List.of(new LedgerEntry.TermBegan(leader.now, next, members[0], lives)));
  }

  static void beginMaintenance(TestLeader leader, NodeName node) {
    var maintenance = new OperatorOverride.NodeMaintenance(node, Optional.empty());
    leader.commit(
        List.of(
            new LedgerEntry.OverrideSet(leader.now, maintenance, "root", "", Optional.empty())));
  }

  static CoreSnapshot state(TestLeader leader) {
    return VirtualTasks.leader(
        YamlReader.definitionsIn("cluster.yaml", leader.yaml()).orElseThrow(),
        leader.record,
        true,
        false);
  }

  /** Returns the problems. */
  static List<String> update(SecretUpdates updates, CoreSnapshot state)
      throws InterruptedException {
    return updates.run(state, () -> state.definitions().orElseThrow());
  }
}
