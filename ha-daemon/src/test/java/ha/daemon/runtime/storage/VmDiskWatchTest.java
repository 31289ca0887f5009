package ha.daemon.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AttributeSink;
import ha.agents.guest.DiskLocator;
import ha.core.api.InlineVmSamples;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.outage.ServiceChange;
import ha.model.ownership.DiskRule;
import ha.model.ownership.UnreplicatedDisk;
import ha.model.ownership.VmDiskReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both servers have the local file /iso/a.iso, to which the VM web writes. */
final class VmDiskWatchTest implements AttributeSink {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");

  private final Path root;
  private Definitions definitions = InlineVmSamples.read(InlineVmSamples.yaml("libvirt"));
  private ClusterRecord record = ClusterRecord.EMPTY;

  VmDiskWatchTest(@TempDir Path root) throws IOException {
    this.root = root;
    Files.createFile(Files.createDirectory(root.resolve("iso")).resolve("a.iso"));
  }

  @Test
  void theLastServerIsRememberedUntilTheDiskIsGone() {
    change(new ServiceChange.Running(WEB, Instant.EPOCH, List.of(BOB)));
    change(new ServiceChange.Running(WEB, Instant.EPOCH, List.of(ALICE)));
    change(new ServiceChange.Stopped(WEB, Instant.EPOCH));
    assertThat(DiskRule.reported(definitions, record))
        .extracting(UnreplicatedDisk::path)
        .containsExactly("/iso/a.iso");
    assertThat(VmDiskReport.all(definitions, record).values().stream().map(VmDiskReport::newest))
        .containsExactly(Optional.of(ALICE));

    Position settled = record.position();
    run();
    assertThat(record.position()).isEqualTo(settled);

    definitions = InlineVmSamples.read(InlineVmSamples.yaml("xen"));
    run();
    run();
    assertThat(VmDiskReport.all(definitions, record)).isEmpty();
  }

  private void change(ServiceChange change) {
    commit(new LedgerEntry.ServicesChanged(Instant.EPOCH, List.of(change)));
    run();
  }

  private void run() {
    for (NodeName node : List.of(ALICE, BOB)) {
      new VmDiskWatch(node, new DiskLocator(root), this).run(definitions, record);
    }
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  @Override
  public void order(NodeName node, String name, Optional<String> value, boolean lasting) {
    assertThat(lasting).isTrue();
    commit(
        new LedgerEntry.AttributeChanged(
            Instant.EPOCH, node, LastingAttributes.named(name), value, "agent"));
  }

  @Override
  public void set(String name, Optional<String> value) {
    throw new UnsupportedOperationException(name);
  }

  @Override
  public void promotionScore(ResourceId resource, Optional<Score> score) {
    throw new UnsupportedOperationException(resource.value());
  }
}
