package ha.daemon.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HeldVolumeCheckTest {
  private static final NodeName ALICE = ReadinessChecksTest.ALICE;
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      resources:
        disk: {agent: drbd, with: {resource: r0}, promotable: {promote-for-migration: true, notify: true}}
        web: {agent: xen, with: {config: /etc/xen/web.cfg}, live-migration: true, depends-on: disk}
      """;

  private final SimulatedHost host = new SimulatedHost();
  private final VirtualTasks daemon = new VirtualTasks();
  private final Map<String, String> attributes = new TreeMap<>();
  private final Path root;

  HeldVolumeCheckTest(@TempDir Path root) {
    this.root = root;
    host.answer(
        "events2",
        0,
        """
        exists resource name:r0 role:Primary suspended:no
        exists device name:r0 volume:0 minor:100 disk:UpToDate
        exists -
        """);
    HeldVolumeCheck.schedule(
        ALICE,
        host,
        root,
        daemon.tasks,
        (name, value) -> attributes.compute(name, (_, _) -> value.orElse(null)));
    var replica =
        new LedgerEntry.AttributeChanged(
            Instant.EPOCH, ALICE, "drbd-disk", Optional.of("resource=r0 role=Primary"), "agent");
    daemon.publish(
        YamlReader.definitionsIn("cluster.yaml", YAML).orElseThrow(),
        ClusterRecord.EMPTY.apply(ClusterRecord.EMPTY.position(), replica));
  }

  private Path open(int pid, String program) throws IOException {
    Path descriptors = Files.createDirectories(root.resolve("proc/" + pid + "/fd"));
    Files.createSymbolicLink(descriptors.resolveSibling("exe"), Path.of("/usr/bin", program));
    return Files.createSymbolicLink(descriptors.resolve("3"), Path.of("/dev/drbd100"));
  }

  @Test
  void aVolumeThatOnlyItsVmUsesCostsNoProcess() throws IOException {
    open(9_000_001, "qemu-system-x86_64");
    daemon.pass(Duration.ofMinutes(3));

    assertThat(attributes).isEmpty();
    assertThat(host.commands()).isEmpty();
  }

  @Test
  void aHolderIsReportedUntilItEnds() throws IOException {
    daemon.pass(Duration.ofSeconds(20));
    Path descriptor = open(9_000_002, "fdisk");
    daemon.pass(Duration.ofSeconds(70));
    assertThat(attributes).isEqualTo(Map.of("#held-open/disk", "process 9000002 (fdisk)"));

    Files.delete(descriptor);
    daemon.pass(Duration.ofSeconds(16));
    assertThat(attributes).isEmpty();
  }
}
