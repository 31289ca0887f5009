package ha.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.PipedProgram;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.json.Json;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.NewDiskWriter;
import ha.storage.host.StorageTools.StorageTask;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gets data back from a real repository: onto a new disk, and with the commands of the manual. */
@Timeout(180)
@SuppressWarnings("NullAway.Init")
@NeedsPackages
final class RestoredDataTest {
  private static final int MIB = 1 << 20;
  private static final byte[] IMAGE = TestRepository.random(2 * MIB + 4096);

  private final List<Integer> progress = new ArrayList<>();

  @TempDir private Path directory;
  private TestRepository node;
  private Restic restic;

  @BeforeEach
  void createRepository() throws IOException {
    node = new TestRepository(directory);
    restic = node.directory();
  }

  /** A block that is not written would differ between the replicas. */
  @Test
  void overwritesEveryBlockOfANewDisk() throws Exception {
    assertThat(write(store(IMAGE), 3 * MIB + 512, () -> {}))
        .isEqualTo(Arrays.copyOf(IMAGE, 3 * MIB + 512));
    assertThat(progress).isSorted().endsWith(100);
  }

  @Test
  void failsOnASmallDiskALostReplicaAndMissingData() throws Exception {
    BackupFile file = store(IMAGE);
    assertThatThrownBy(() -> write(file, 2 * MIB, () -> {})).hasMessageContaining("the image has");
    StorageTask disconnected =
        () -> {
          throw new IOException("disconnected");
        };
    assertThatThrownBy(() -> write(file, 3 * MIB, disconnected)).hasMessage("disconnected");
    BackupFile longer =
        new BackupFile(file.name(), file.disk(), file.snapshot(), 3 * MIB, file.sha256(), 0);
    assertThatThrownBy(() -> write(longer, 3 * MIB, () -> {})).hasMessageContaining("fewer than");
  }

  @Test
  void theManualRestoresTheNewestCompleteImageWithResticAlone() throws Exception {
    backUp(TestRepository.random(4096));
    backUp(IMAGE);
    var _ = store(TestRepository.random(512)); // An interrupted backup has no manifest.
    String manifest = node.run(shell(documented("restic dump ")).forParsing());
    List<String> commands =
        Json.read(manifest, BackupManifest.class).instructions().stream()
            .filter(line -> Character.isLowerCase(line.charAt(0)))
            .toList();
    assertThat(node.run(shell(String.join("\n", commands)))).endsWith("root.raw: OK");
    assertThat(directory.resolve("root.raw")).hasBinaryContent(IMAGE);
  }

  /** debugfs takes the place of guestfish, which must boot a VM. */
  @Test
  @NeedsRoot
  void theManualReadsOneFileFromTheMountedRepository() throws Exception {
    Needs.root();
    Needs.that(
        Stream.of("fusermount", "debugfs").allMatch(program -> Tools.find(program).isPresent())
            && Files.exists(Path.of("/dev/fuse")),
        "install fuse3 and e2fsprogs");
    node.run(shell("mkdir tree mnt; echo invoice >tree/file; mkfs.ext4 -q -d tree fs.raw 4M"));
    String id = store(Files.readAllBytes(directory.resolve("fs.raw"))).snapshot().substring(0, 8);
    String mount = documented("restic --no-lock mount ").replace("/mnt/backup", "mnt");
    try (PipedProgram _ = node.open(shell("exec " + mount))) {
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("mnt/ids")));
      try {
        assertThat(node.run(shell("debugfs -R 'cat /file' mnt/ids/" + id + "/root.raw")))
            .endsWith("invoice");
      } finally {
        node.run(shell("umount mnt"));
      }
    }
  }

  private static String documented(String start) throws IOException {
    Path root = Files.exists(Path.of("mkdocs.yml")) ? Path.of("") : Path.of("..");
    return Files.readAllLines(root.resolve("docs/guides/vms/restore.md")).stream()
        .map(String::strip)
        .filter(line -> line.startsWith(start))
        .findFirst()
        .orElseThrow();
  }

  private Command shell(String script) {
    SortedMap<String, String> environment = Tools.environment();
    environment.put("RESTIC_REPOSITORY", restic.address().text());
    environment.put(
        "RESTIC_PASSWORD_FILE", node.repositories.credentials(restic.address()) + "/password");
    environment.put("RESTIC_CACHE_DIR", directory + "/cache");
    return new Command(List.of("sh", "-ec", script), environment, Optional.of(directory), true);
  }

  private void backUp(byte[] image) throws Exception {
    TestRepository.backUp(restic, TestRepository.WEB, node.source(image), Instant.EPOCH);
  }

  private BackupFile store(byte[] image) throws Exception {
    return restic.store(TestRepository.WEB, node.source(image), Optional.empty(), _ -> {});
  }

  /** A file with old data plays the DRBD device. */
  private byte[] write(BackupFile image, int size, StorageTask check) throws Exception {
    Path device = Files.write(directory.resolve("device"), TestRepository.random(size));
    var host =
        new LocalStorageHost(
            (_, _) -> new CommandOutcome.Exited(0, size + "\n", Duration.ZERO), "");
    NewDiskWriter writer = new NewDiskWriter(host, device.toString(), check);
    new FileReading(restic, List.of(image), progress::add)
        .each((file, content, bytes) -> writer.write(content, file.bytes(), bytes));
    return Files.readAllBytes(device);
  }
}
