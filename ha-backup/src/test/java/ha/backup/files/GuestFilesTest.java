package ha.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.api.Refusal;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.model.backup.BackupFile;
import ha.model.key.Keys;
import ha.posix.ProgramFiles;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real restic, FUSE and qemu-img, with a stand-in for guestfish. */
@SuppressWarnings("NullAway.Init")
@NeedsRoot
final class GuestFilesTest {
  private static final List<Path> ETC = List.of(Path.of("/etc"));

  @TempDir private Path directory;
  private TestRepository node;
  private Restic restic;
  private ImageBackups images;
  private BackupFile base;

  @BeforeEach
  void storeAFullBackup() throws Exception {
    Needs.root();
    Needs.that(
        Tools.find("fusermount").isPresent()
            && Tools.find("qemu-img").isPresent()
            && Files.exists(Path.of("/dev/fuse")),
        "install fuse3 and qemu-utils");
    node = new TestRepository(directory);
    restic = node.directory();
    images = new ImageBackups(restic);
    ProgramFiles.write(
        directory.resolve("guestfish"), "rwx------", Keys.text(GuestFilesTest.class, "guestfish"));
    String script =
        """
        set -e; cd "$0"; mkdir -p guest/etc; echo old >guest/etc/motd
        install -m 6755 /dev/null guest/etc/su; mkfifo guest/etc/pipe
        install -m 4755 /dev/null outside; ln -s "$0/outside" guest/etc/link
        tar -cf old.raw -C guest .; echo new >guest/etc/motd; tar -cf new.raw -C guest .
        """;
    node.run(Tools.command("sh", "-c", script, directory.toString()));
    base = images.store("root.raw", 0, directory.resolve("old.raw"));
  }

  private GuestFiles files(Optional<String> fileSystem, BackupFile... disks) {
    Commands withStandIn =
        (command, deadline) -> {
          SortedMap<String, String> environment = new TreeMap<>(command.environment());
          environment.put("PATH", directory + ":" + Tools.PATH);
          return CommandRunner.system(CommandJournal.none())
              .run(
                  new Command(command.arguments(), environment, command.directory(), true),
                  deadline);
        };
    return new GuestFiles(
        withStandIn,
        directory.resolve("etc"),
        restic.address(),
        TestRepository.manifest(TestRepository.WEB, base, Instant.EPOCH).withFiles(List.of(disks)),
        fileSystem,
        _ -> {});
  }

  private BackupFile differential(String backingName) throws IOException, InterruptedException {
    return base.withOverlay(
        images.overlay(backingName, directory.resolve("old.raw"), directory.resolve("new.raw")));
  }

  @Test
  void extractsFromADifferentialBackupWithoutPrivileges() throws Exception {
    Path out = directory.resolve("out");
    GuestFiles files = files(Optional.of("/dev/sda"), differential("root.raw"));

    assertThat(files.extract(List.of(Path.of("/etc"), Path.of("/etc/motd")), out))
        .containsExactly(out.resolve("etc"), out.resolve("motd"));

    assertThat(out.resolve("etc/motd")).hasContent("new");
    assertThat(Files.getAttribute(out.resolve("motd"), "unix:mode")).isEqualTo(0100600);
    assertThat(Files.getAttribute(out.resolve("etc"), "unix:mode")).isEqualTo(040700);
    assertThat(Files.getAttribute(out.resolve("etc/su"), "unix:mode")).isEqualTo(0100755);
    assertThat(Files.getAttribute(directory.resolve("outside"), "unix:mode")).isEqualTo(0104755);
    assertThat(out.resolve("etc/link")).isSymbolicLink();
    assertThat(out.resolve("etc/pipe")).doesNotExist();
    assertThatThrownBy(() -> files.extract(ETC, out)).hasMessageContaining("would be overwritten");
    assertThatThrownBy(() -> files.extract(List.of(Path.of("/etc/su"), Path.of("/nothing")), out))
        .hasMessageContaining("has no file or directory /nothing");
    assertThat(out.toFile().list()).containsExactlyInAnyOrder("etc", "motd");
    assertThat(Files.readString(Path.of("/proc/mounts"))).doesNotContain("ha-files-");
  }

  @Test
  void choosesTheFileSystemOnlyIfThereIsOne() throws Exception {
    assertThat(files(Optional.empty(), base).list(ETC)).anyMatch(line -> line.endsWith(" motd"));
    assertThatThrownBy(() -> files(Optional.empty(), base, base).list(ETC))
        .isInstanceOfSatisfying(
            Refusal.class, e -> assertThat(e.error().toString()).contains("/dev/sdb: ext4"));
  }

  @Test
  void refusesForgedNames() throws Exception {
    BackupFile otherBacking = differential(directory.resolve("new.raw").toString());
    assertThatThrownBy(() -> files(Optional.empty(), otherBacking).list(ETC))
        .hasMessageContaining("does not belong to its image");
    BackupFile outside = new BackupFile("../../x.raw", base.disk(), base.snapshot(), 512, "", 0);
    assertThatThrownBy(() -> files(Optional.empty(), outside).list(ETC))
        .hasMessageContaining("has an invalid file");
  }
}
