package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoints;
import ha.api.FenceHistory;
import ha.api.HistoryPage;
import ha.api.LastBackup;
import ha.api.ResourceStatus;
import ha.api.backup.Backup;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.Position;
import ha.model.ledger.RestoredStorage;
import ha.model.ledger.Revision;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.vm.InlineVms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hactl node backup} and {@code hactl node restore}. */
class BackupTest extends CommandTest {
  private static final String SECRET = "hunter2-canary";

  @TempDir private Path root;
  private Path etc = Path.of("/");
  private Path file = Path.of("/");

  @BeforeEach
  void prepare() throws IOException {
    etc = Files.createDirectories(root.resolve("etc"));
    file = root.resolve("alice.zip");
    Files.createDirectories(etc.resolve("secrets"));
    Files.writeString(
        etc.resolve("had.yaml"),
        "node: alice\nstate-directory: ../state\nkey-file: ../key\ncluster-file: first.yaml\n");
    Files.writeString(etc.resolve("first.yaml"), "cluster: {name: old}\n");
    Files.writeString(etc.resolve("secrets/bob-bmc"), SECRET);
    Files.writeString(root.resolve("key"), SECRET + "-key");
    daemon()
        .on(
            Endpoints.CONFIG,
            q ->
                new Revision(
                    q.revision().orElse(2L),
                    Instant.EPOCH,
                    "# revision " + q.revision().orElse(2L) + "\n",
                    "ann",
                    ""));
    daemon()
        .on(
            Endpoints.CONFIG_REVISIONS,
            q ->
                new ConfigRevisions(
                    2,
                    List.of(
                        new ConfigRevision(2, Instant.EPOCH, "ann", ""),
                        new ConfigRevision(1, Instant.EPOCH, "ann", ""))));
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()));
    daemon().on(Endpoints.HISTORY, q -> new HistoryPage(List.of(), false));
    daemon().on(Endpoints.FENCE_HISTORY, q -> new FenceHistory(List.of()));
  }

  private Run backup() {
    return run()
        .hactl("node", "backup", file.toString(), "--config", etc.resolve("had.yaml").toString());
  }

  private static void delete(Path directory) throws IOException {
    try (var all = Files.walk(directory)) {
      for (Path each : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  @Test
  void onlyASuccessfulBackupIsRecorded() throws IOException {
    Files.createFile(file);
    assertThat(backup().code()).isEqualTo(ExitCode.USAGE);
    assertThat(LastBackup.read(root.resolve("state"))).isEmpty();
    Files.delete(file);
    assertThat(backup().code()).isEqualTo(ExitCode.OK);
    assertThat(LastBackup.read(root.resolve("state"))).contains(new LastBackup(Samples.NOW, 12));
  }

  @Test
  void restoresLostFilesWithTheLatestConfiguration() throws IOException {
    Run written = backup();
    assertThat(written.code()).as(written.err()).isEqualTo(ExitCode.OK);
    assertThat(written.out()).contains("contains the cluster key and passwords");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    delete(etc);
    Files.delete(root.resolve("key"));

    Run asked =
        run()
            .terminal()
            .typing("n\n")
            .hactl("node", "restore", file.toString(), "--allow-path", root.toString());
    assertThat(asked.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(asked.out()).contains("node alice", "writes    " + etc.resolve("secrets/bob-bmc"));
    assertThat(etc).doesNotExist();

    Run restored =
        run().hactl("node", "restore", file.toString(), "--yes", "--allow-path", root.toString());
    assertThat(restored.code()).as(restored.err()).isEqualTo(ExitCode.OK);
    assertThat(restored.out())
        .contains("writes    ", "systemctl enable --now had")
        .doesNotContain(SECRET);
    assertThat(etc.resolve("secrets/bob-bmc")).hasContent(SECRET);
    assertThat(root.resolve("key")).hasContent(SECRET + "-key");
    assertThat(Files.getPosixFilePermissions(root.resolve("key"))).hasSize(2);
    assertThat(etc.resolve("first.yaml")).hasContent("# revision 2");
  }

  private static ManagedVolume volume(ResourceId name) {
    return new ManagedVolume(
        name,
        "0123",
        1 << 20,
        2 << 20,
        100,
        7900,
        Stream.of(Samples.ALICE, Samples.BOB)
            .map(node -> new ManagedVolume.Backing(node, "127.0.0.1", "ha", "lv", Optional.empty()))
            .toList(),
        Optional.empty(),
        true,
        VerifyState.NONE,
        Optional.empty());
  }

  @Test
  void aSingleReplicaIsMarkedToo() throws IOException {
    ManagedVolume volume = volume(new ResourceId("web-disk")).onlyOn(Samples.ALICE);
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(volume), List.of()));
    assertThat(backup().code()).isZero();
    assertThat(restoredStorage().marks())
        .extracting(fact -> fact.override().key())
        .contains("replica-behind/web-disk/alice");
  }

  @Test
  void volumesAreRestoredWithEveryReplicaMarked() throws IOException {
    ResourceId name = new ResourceId("web-disk");
    ManagedVolume volume = volume(name);
    var mark =
        new OverrideFact(
            new ReplicaBehind(name, Samples.BOB, 900), Instant.EPOCH, "cluster", "link cut");
    ClusterStatus healthy = Samples.healthy();
    var replica =
        new ResourceStatus.Instance(
            name, Optional.of(Samples.ALICE), ResourceStatus.State.PROMOTED, Optional.empty());
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            healthy.leader(),
            healthy.nodes(),
            List.of(Samples.primitive("web-disk", "drbd", replica)),
            List.of(mark),
            List.of()));
    VmRecord vm = vmOn(volume);
    daemon()
        .on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(volume), List.of(vm)));
    assertThat(backup().code()).isZero();
    RestoredStorage restored = restoredStorage();
    assertThat(restored.volumes()).containsExactly(volume);
    assertThat(restored.entries(Position.START, Instant.EPOCH))
        .contains(new LedgerEntry.VmChanged(Instant.EPOCH, vm.name(), Optional.of(vm)));
    assertThat(restored.marks())
        .contains(mark)
        .extracting(fact -> fact.override().key())
        .containsExactly("replica-behind/web-disk/alice", "replica-behind/web-disk/bob");

    Backup older = Backup.read(file);
    older.files().remove("record/volumes.json");
    Files.delete(file);
    older.write(file);
    assertThat(restoredStorage())
        .isEqualTo(new RestoredStorage(List.of(), restored.marks(), List.of(), Optional.of(true)));
  }

  private static VmRecord vmOn(ManagedVolume volume) {
    VmSpec spec =
        new VmSpec(List.of("root"), List.of("lan"), false, new TreeMap<>())
            .with("networks.lan.bridge", "br0");
    return InlineVms.record(
        new ResourceId("web"), spec, new VmPlatform("pc-q35-7.2", "EPYC", List.of()), volume);
  }

  private RestoredStorage restoredStorage() throws IOException {
    assertThat(run().hactl("node", "restore", file.toString(), "--yes").code()).isZero();
    return Json.read(
        Files.readAllBytes(root.resolve("state").resolve(RestoredStorage.FILE)),
        RestoredStorage.class);
  }

  @Test
  void refusesToRestoreOverExistingClusterState() throws IOException {
    assertThat(backup().code()).isEqualTo(ExitCode.OK);
    Path ledger = Files.createDirectories(root.resolve("state/ledger"));
    Files.writeString(ledger.resolve("meta"), "{}");
    Files.delete(root.resolve("key"));

    Run refused = run().hactl("node", "restore", file.toString(), "--yes");
    assertThat(refused.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.err())
        .containsIgnoringWhitespaces("still has a cluster state", "nothing was changed");
    assertThat(root.resolve("key")).doesNotExist();
  }

  @Test
  void aMissingBackupFileIsReportedAsMissing() {
    Run failed = run().hactl("node", "restore", root.resolve("typo.zip").toString(), "--yes");

    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.err())
        .contains("typo.zip does not exist")
        .doesNotContain("run the command as root");
  }

  @Test
  void theKeysOfTheFormerNodesAreForgotten() throws IOException {
    assertThat(backup().code()).isEqualTo(ExitCode.OK);
    Path known = Files.createDirectories(root.resolve("state")).resolve("known-keys");
    Files.writeString(known, "{}");

    Run asked = run().terminal().typing("n\n").hactl("node", "restore", file.toString());
    assertThat(asked.out()).contains("deletes   " + known);
    assertThat(known).exists();

    assertThat(run().hactl("node", "restore", file.toString(), "--yes").code())
        .isEqualTo(ExitCode.OK);
    assertThat(known).doesNotExist();
  }

  @Test
  void anotherFileIsNoBackupAndNoneIsOverwritten() throws IOException {
    Files.writeString(file, "something else");
    assertThat(backup().err()).contains("already exists");
    assertThat(run().hactl("node", "restore", file.toString(), "--yes").err())
        .contains("is not a backup");
  }

  /** Makes a backup, and changes its entries as someone with a ZIP tool would. */
  private void editedBackup(Consumer<Map<String, String>> edit) throws IOException {
    assertThat(backup().code()).isEqualTo(ExitCode.OK);
    Map<String, String> entries = new TreeMap<>();
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(file))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        entries.put(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    edit.accept(entries);
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, String> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    Files.delete(etc.resolve("secrets/bob-bmc"));
  }

  private String refusal(String... options) {
    List<String> arguments = new ArrayList<>(List.of("node", "restore", file.toString(), "--yes"));
    arguments.addAll(List.of(options));
    Run refused = run().hactl(arguments.toArray(String[]::new));
    assertThat(refused.code()).isNotZero();
    assertThat(etc.resolve("secrets/bob-bmc")).doesNotExist();
    return refused.err().replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/etc/../cron.d/job", "/etc/./job", "//job", "/etc/a\nb", "/etc/had.yaml/a"})
  void anInvalidPathIsNeverRestored(String path) throws IOException {
    editedBackup(entries -> entries.put("files" + root + path, "x"));

    assertThat(refusal("--allow-path", root.toString())).contains("nothing was changed");
  }

  @Test
  void aFileOutsideTheConfigurationDirectoryIsRefused() throws IOException {
    editedBackup(entries -> entries.put("files" + root + "/etc2/job", "x"));

    assertThat(refusal()).contains("etc2/job", "--allow-path").doesNotContain("/key");
  }

  @Test
  void theBackupCannotDeclareAPathAsExpected() throws IOException {
    editedBackup(entries -> {
      entries.put("files" + etc + "/had.yaml", "node: alice\ncluster-file: ../job\n");
      entries.compute(
          "backup.json", (_, about) -> String.valueOf(about).replace("etc/first.yaml", "job"));
    });

    assertThat(refusal()).contains("/job", "--allow-path");
  }

  @Test
  void aNewDirectoryGetsOnlyTheStandardFiles() throws IOException {
    editedBackup(_ -> {});
    delete(etc);

    assertThat(refusal()).contains("first.yaml", "/key").doesNotContain("had.yaml", "bob-bmc");
  }

  @Test
  void clusterStateIsAlsoFoundThroughThisServersConfiguration() throws IOException {
    editedBackup(_ -> {});
    Files.writeString(etc.resolve("had.yaml"), "node: alice\nstate-directory: ../moved\n");
    Files.writeString(Files.createDirectories(root.resolve("moved/ledger")).resolve("meta"), "{}");

    assertThat(refusal()).contains("this node still has a cluster state", "moved/ledger");
  }

  @Test
  void aRestoredNodeThatWaitsForTheOthersDoesNotLookUnconfigured() {
    ClusterStatus s = Samples.waitingForPeer();
    daemon()
        .on(
            Endpoints.STATUS,
            _ ->
                new ClusterStatus(
                    s.at(),
                    s.cluster(),
                    s.answeredBy(),
                    Optional.empty(),
                    s.term(),
                    s.quorum(),
                    0,
                    Optional.empty(),
                    false,
                    false,
                    s.nodes(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty()));

    assertThat(run().hactl("status").out())
        .contains("shown when the cluster has formed")
        .doesNotContain("none configured", "no fence device");
  }
}
