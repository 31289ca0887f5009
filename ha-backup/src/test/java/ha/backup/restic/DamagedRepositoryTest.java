package ha.backup.restic;

import static ha.backup.restic.ResticTest.assertFails;
import static ha.backup.restic.TestRepository.TIMEOUT;
import static ha.backup.restic.TestRepository.WEB;
import static ha.backup.restic.TestRepository.backUp;
import static ha.backup.restic.TestRepository.random;
import static ha.backup.restic.TestRepository.restore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.Tools;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.backup.StoredBackup;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real restic on a NAS that has lost or damaged a file, or has become read-only. */
@NeedsPackages
final class DamagedRepositoryTest {
  private static final Instant AT = Instant.parse("2026-03-01T02:00:00Z");
  private static final byte[] DATA = random(1 << 20);

  private final TestRepository node;
  private final Restic restic;

  DamagedRepositoryTest(@TempDir Path root) throws IOException {
    node = new TestRepository(root);
    restic = node.directory();
  }

  /** A restore test that reads the node's cache would pass, unlike a restore on a new server. */
  @Test
  void theNodeThatMadeABackupNoticesADamagedIndex() throws Exception {
    StoredBackup backup = backUp(restic, WEB, node.source(DATA), AT);
    assertThat(restore(restic, backup, 0)).isEqualTo(DATA);
    Path index = largestFile("index");
    byte[] zeros = new byte[(int) Files.size(index)];
    Files.delete(index);
    Files.write(index, zeros);

    assertThatThrownBy(() -> restore(restic, backup, 0)).isInstanceOf(ResticException.class);
  }

  /** restic trusts its index, and does not store the lost data again. */
  @Test
  void aBackupThatNeedsALostFileCountsOnlyAfterTheRepair() throws Exception {
    StoredBackup first = backUp(restic, WEB, node.source(DATA), AT);
    Files.delete(largestFile("data"));

    assertFails(
        ResticFailure.DAMAGED,
        "hactl vm backup repair",
        () -> backUp(restic, WEB, node.source(DATA), AT.plusSeconds(1)));
    assertThat(restic.contents(TIMEOUT).backups()).containsExactly(first);

    new RepositoryCheck(restic).removeDamagedData();
    StoredBackup repaired = backUp(restic, WEB, node.source(DATA), AT.plusSeconds(2));
    assertThat(restore(restic, repaired, 0)).isEqualTo(DATA);
  }

  @Test
  void aRepairRemovesADamagedSnapshotFile() throws Exception {
    backUp(restic, WEB, node.source(DATA), AT);
    Path manifest = largestFile("snapshots");
    StoredBackup intact = backUp(restic, WEB, node.source(DATA), AT.plusSeconds(1));
    byte[] zeros = new byte[(int) Files.size(manifest)];
    Files.delete(manifest);
    Files.write(manifest, zeros);

    new RepositoryCheck(restic).removeDamagedData();

    new RepositoryCheck(restic).checkStructure();
    assertThat(restic.contents(TIMEOUT).backups()).containsExactly(intact);
  }

  /** A link without a target is listed but cannot be read, like a file that was just deleted. */
  @Test
  void aCheckStartsAgainIfASnapshotIsDeletedAfterItWasListed() throws Exception {
    backUp(restic, WEB, node.source(DATA), AT);
    Path deleted = largestFile("snapshots").resolveSibling("ab".repeat(32));
    Files.createSymbolicLink(deleted, Path.of("nowhere"));
    AtomicBoolean noticed = new AtomicBoolean();

    var _ =
        restic.run(
            List.of("--no-lock", "check", "--quiet"),
            _ -> noticed.compareAndSet(false, deleted.toFile().delete()));

    assertThat(noticed).isTrue();
  }

  /** The output is that of restic 0.14. */
  @Test
  void aFileThatOpensButCannotBeReadIsDamage() {
    String id = "6c".repeat(32);
    String read =
        "pack %s failed to download: StreamPack: ReadFull: read /nas/data/6c/%1$s: input/output error\n"
            .formatted(id);
    assertThat(classify(read)).isEqualTo(ResticFailure.DAMAGED);
    assertThat(classify(read + read.replace("ReadFull: read", "open")))
        .isEqualTo(ResticFailure.UNREACHABLE);
  }

  private ResticFailure classify(String errors) {
    return ResticException.of(
            restic.address(), errors + "Fatal: repository contains errors", ResticFailure.OTHER, "")
        .failure();
  }

  @Test
  void onlyAFileThatIsStillUnreadableIsSetAside() throws Exception {
    backUp(restic, WEB, node.source(DATA), AT);
    Path pack = largestFile("data");
    Set<String> id = Set.of(pack.getFileName().toString().substring(0, 10));
    new DamagedFiles(restic.address()).setAsideUnreadablePacks(id);
    assertThat(pack).exists();

    Files.delete(pack);
    Files.createDirectory(pack); // It opens, but each read fails.
    new DamagedFiles(restic.address()).setAsideUnreadablePacks(id);
    assertThat(pack).doesNotExist();
  }

  /** restic reports every tree that it cannot read, whatever the cause. */
  @Test
  void aRepairDeletesNoBackupWhoseDataIsOnlyUnreadable() throws Exception {
    StoredBackup backup = backUp(restic, WEB, node.source(DATA), AT);
    List<Path> packs;
    try (Stream<Path> files = Files.walk(node.root.resolve("repository/data"))) {
      packs = files.filter(Files::isRegularFile).toList();
    }
    for (Path pack : packs) {
      Files.copy(pack, node.root.resolve(pack.getFileName()));
      byte[] zeros = new byte[(int) Files.size(pack)];
      Files.delete(pack);
      Files.write(pack, zeros);
    }

    assertThat(new RepositoryCheck(restic).forgetBrokenBackups()).isEmpty();

    for (Path pack : packs) {
      Files.move(node.root.resolve(pack.getFileName()), pack, StandardCopyOption.REPLACE_EXISTING);
    }
    assertThat(restore(restic, backup, 0)).isEqualTo(DATA);
  }

  /** Version 0.18 retries its lock file for 15 minutes. */
  @Test
  @Timeout(120)
  @NeedsRoot
  void aReadOnlyFileSystemCanBeRestoredFrom() throws Exception {
    Needs.root();
    Path disk = Files.createDirectory(node.root.resolve("nas"));
    node.run(Tools.command("mount", "-t", "tmpfs", "-o", "size=4m", "test", disk.toString()));
    try {
      Restic nas = node.open(TestRepository.create(disk).toString());
      StoredBackup backup = backUp(nas, WEB, node.source(DATA), AT);
      node.run(Tools.command("mount", "-o", "remount,ro", disk.toString()));

      assertThat(restore(nas, backup, 0)).isEqualTo(DATA);
      assertFails(ResticFailure.ACCESS_DENIED, "read-only", () -> nas.awaitWritable(TIMEOUT));
    } finally {
      node.run(Tools.command("umount", "--lazy", disk.toString()));
    }
  }

  private Path largestFile(String directory) throws IOException {
    try (Stream<Path> files = Files.walk(node.root.resolve("repository").resolve(directory))) {
      return files
          .filter(Files::isRegularFile)
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .orElseThrow();
    }
  }
}
