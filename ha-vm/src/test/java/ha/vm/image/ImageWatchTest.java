package ha.vm.image;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest;
import ha.host.schedule.VirtualTasks;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.LibraryImage;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a node asks for a job, and which incomplete files it deletes. */
final class ImageWatchTest {

  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final String NAME = "debian.iso";
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "cluster.yaml",
              """
              cluster: {name: test}
              nodes:
                alice: {links: [192.168.9.1], fence: [alice-bmc]}
                bob: {links: [192.168.9.2], fence: [bob-bmc]}
              fence-devices:
                alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
                bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
              """)
          .orElseThrow();

  private final List<VolumeRequest> requests = new ArrayList<>();
  private final ImageFiles files;
  private final VirtualTasks daemon = new VirtualTasks();
  private ClusterRecord record = ClusterRecord.EMPTY;

  ImageWatchTest(@TempDir Path directory) {
    files = new ImageFiles(directory, 0);
    new ImageWatch(
            BOB,
            files,
            job -> {
              requests.add(job);
              return Optional.empty();
            })
        .schedule(daemon.tasks);
  }

  @Test
  void asksForAMissingCopyOnceItsSourceIsOnlineAndThenLessOften() {
    commit(LedgerEntry.ImageChanged.to(Instant.EPOCH, image(ALICE)));
    pass(Duration.ofMinutes(5));
    assertThat(requests).isEmpty();

    commit(
        new LedgerEntry.TermBegan(
            Instant.EPOCH, Term.NONE, ALICE, new TreeMap<>(Map.of(ALICE, Incarnation.UNKNOWN))));
    pass(Duration.ofMinutes(30));

    assertThat(requests).hasSize(6).containsOnly(new VolumeRequest.SyncImage(NAME, BOB, false));
  }

  @Test
  void reportsALostFileAndARemovedImage() throws IOException {
    Files.write(files.file(NAME), new byte[3]);
    commit(LedgerEntry.ImageChanged.to(Instant.EPOCH, image(ALICE, BOB)));
    pass(Duration.ofMinutes(5));
    assertThat(requests).isEmpty();

    Files.write(files.file(NAME), new byte[2]);
    pass(Duration.ofSeconds(30));
    Files.write(files.file(NAME), new byte[3]);
    commit(LedgerEntry.ImageChanged.to(Instant.EPOCH, image(BOB).asRemoved()));
    pass(Duration.ofSeconds(1));

    assertThat(requests)
        .containsExactly(
            new VolumeRequest.SyncImage(NAME, BOB, false),
            new VolumeRequest.SyncImage(NAME, BOB, true));
  }

  @Test
  void deletesOnlyAbandonedIncompleteFiles() throws IOException {
    Path unknown = Files.write(files.file("unknown.iso"), new byte[1]);
    for (String id : List.of("old", "new")) {
      try (ImageFiles.IncomingFile file = files.create(id, 0)) {
        file.complete();
      }
    }
    Files.setLastModifiedTime(files.incoming("old"), FileTime.from(Instant.EPOCH));
    Files.setLastModifiedTime(unknown, FileTime.from(Instant.EPOCH));

    pass(Duration.ofSeconds(1));

    assertThat(files.incoming("old")).doesNotExist();
    assertThat(files.incoming("new")).exists();
    assertThat(unknown).exists();
  }

  private static LibraryImage image(NodeName... copies) {
    return new LibraryImage(
        NAME, 3, "0".repeat(64), Instant.EPOCH, "root", List.of(copies), true, false);
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(record.position(), entry);
  }

  private void pass(Duration time) {
    daemon.publish(DEFINITIONS, record);
    daemon.pass(time);
  }
}
