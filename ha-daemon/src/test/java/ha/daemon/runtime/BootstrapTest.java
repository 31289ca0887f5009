package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.RestoredStorage;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions under which the daemon refuses to start. */
class BootstrapTest {
  @ParameterizedTest
  @ValueSource(strings = {"9", "0", "010", "ten", ""})
  void neverIgnoresALimitOfTheFormat(String limit) throws StartupException {
    Bootstrap.requireSupportedFormat("10");
    assertThatThrownBy(() -> Bootstrap.requireSupportedFormat(limit))
        .hasMessageContaining("/etc/default/had");
  }

  @Test
  void neverStartsWithoutTheRestoredMarks(@TempDir Path directory) throws Exception {
    PersistentState empty = PersistentState.fresh(new Incarnation(1));
    Files.writeString(
        directory.resolve("cluster.yaml"),
        "cluster: {name: test, fencing: false}\nnodes: {alice: {links: [127.0.0.1]}}\n");
    NodeConfig config =
        NodeConfigReader.read(
            Files.writeString(
                directory.resolve("had.yaml"),
                "node: alice\nstate-directory: .\ncluster-file: cluster.yaml\n"),
            _ -> {});
    assertThat(Bootstrap.read(config, empty).storage()).isEqualTo(RestoredStorage.NONE);

    var mark = new ReplicaBehind(new ResourceId("disk"), config.node(), 7);
    var storage =
        new RestoredStorage(
            List.of(), List.of(new OverrideFact(mark, Instant.EPOCH, "cluster", "")));
    Path file = Files.write(directory.resolve(RestoredStorage.FILE), Json.bytes(storage));
    assertThat(Bootstrap.read(config, empty).storage()).isEqualTo(storage);

    Files.writeString(file, "{");
    assertThatThrownBy(() -> Bootstrap.read(config, empty))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining(RestoredStorage.FILE);
  }
}
