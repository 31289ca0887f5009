package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.host.schedule.VirtualTasks;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.yaml.YamlReader;
import ha.storage.host.LocalStorageHost;
import ha.vm.ssh.MigrationKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FormerNodeKeysTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final String ALONE = "alice: {links: [192.0.2.1]}";
  private static final String KEY =
      "restrict,pty,from=\"192.0.2.2\" ssh-ed25519 AAAA ha-migration@";
  private static final String OTHERS = "ssh-rsa AAAAadmin me@home\n" + KEY + "stranger\n";
  private static final String ALL = KEY + "bob\n" + OTHERS;

  @TempDir private Path directory;
  private Path file;
  private FormerNodeKeys keys;
  private ClusterRecord record = ClusterRecord.EMPTY;
  private final VirtualTasks daemon = new VirtualTasks();

  @BeforeEach
  void bobIsAMember() throws IOException {
    file = Files.writeString(directory.resolve("authorized_keys"), ALL);
    var host = new LocalStorageHost(AgentSettings.nowhere().commands(), "");
    keys = new FormerNodeKeys(ALICE, new MigrationKeys(host, file.toString()));
    keys.schedule(daemon.tasks);
    Incarnation first = new Incarnation(1);
    var members = new TreeMap<>(Map.of(ALICE, first, new NodeName("bob"), first));
    commit(new LedgerEntry.TermBegan(Instant.EPOCH, new Term(1), ALICE, members));
    configure(ALONE + ", bob: {links: [192.0.2.2]}");
  }

  @Test
  void onlyTheKeyOfTheRemovedNodeIsRevoked() {
    assertThat(file).hasContent(ALL);
    configure(ALONE);
    assertThat(file).hasContent(OTHERS);
  }

  @Test
  void aFailedAttemptIsRepeated() throws IOException {
    Path obstacle = Files.createDirectory(directory.resolve("authorized_keys.ha-new"));
    configure(ALONE);
    assertThat(file).hasContent(ALL);

    Files.move(obstacle, directory.resolve("elsewhere"));
    daemon.pass(Duration.ofMinutes(1));
    assertThat(file).hasContent(OTHERS);
  }

  @Test
  void inMaintenanceModeTheDoctorOnlyReportsTheKeys() {
    var maintenance = new OperatorOverride.ClusterMaintenance(Optional.empty());
    commit(new LedgerEntry.OverrideSet(Instant.EPOCH, maintenance, "root", ""));
    configure(ALONE);

    assertThat(file).hasContent(ALL);
    assertThat(keys.findings(definitions()))
        .satisfiesExactly(
            bob -> assertThat(bob).asString().contains("former-node-ssh-key", "@bob"),
            stranger -> assertThat(stranger).asString().contains("@stranger"));
  }

  @Test
  void aDemoLeavesTheKeysOfItsHostAlone() {
    configure("alice: {links: [127.0.0.1]}");
    assertThat(file).hasContent(ALL);
    assertThat(keys.findings(definitions())).isEmpty();
  }

  private void configure(String nodes) {
    String yaml = "cluster: {name: test, fencing: false}\nnodes: {" + nodes + "}\n";
    commit(new LedgerEntry.DefinitionsApplied(Instant.EPOCH, yaml, "root", ""));
    daemon.publish(definitions(), record);
  }

  private Definitions definitions() {
    return YamlReader.definitionsIn("test", record.revision().orElseThrow().yaml()).orElseThrow();
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(record.position(), entry);
  }
}
