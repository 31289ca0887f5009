package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.jobs.NodeServices;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.SnapshotDetail;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.DiskFile;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps on one node, with files as disks. {@code SnapshotsLab} runs the real tools. */
final class SnapshotRunnerTest {
  private static final long GIB = 1L << 30;
  private static final int BYTES = (3 << 20) + 4096;
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final SnapshotSpec SPEC =
      new SnapshotSpec("1", Optional.of("old"), WEB, List.of(ALICE, BOB), Optional.empty());
  private static final ManagedVolume VOLUME =
      disk("web", 100)
          .withDisk(1, disk("web_disk1", 101))
          .withSnapshots(
              List.of(
                  new VolumeSnapshot(
                      SPEC,
                      Instant.EPOCH,
                      SnapshotConsistency.FROZEN,
                      List.of(new SnapshotDisk(0, BYTES)),
                      Duration.ZERO)));

  private final List<String> commands = new ArrayList<>();
  private final FileHost host = new FileHost();
  private final byte[] old = new byte[BYTES + 4096];
  private Path directory = Path.of("");
  private JobResult result = JobResult.NONE;
  private String generation = "1111111111111111";
  private String attributes = "sri-a-s---";
  private String percent = "0.00";
  private String otherSnapshot = "";
  private long freeBytes = 100 * GIB;
  private List<String> devices = List.of();
  private boolean guestWrites;
  private boolean lvcreateFails;
  private int writtenKib;

  @BeforeEach
  void fillDisks(@TempDir Path temporary) throws IOException {
    directory = temporary;
    new Random(1).nextBytes(old);
    Files.write(directory.resolve("web_hasnap_1"), old);
  }

  /** A merge would restore DRBD's metadata, and a full copy would overflow the snapshot. */
  @Test
  void aRollbackWritesOnlyTheDifferingChunksAndOnlyThroughDrbd() throws Exception {
    byte[] changed = Arrays.copyOf(old, BYTES);
    changed[70_000]++;
    changed[BYTES - 1]++;
    Path device = Files.write(directory.resolve("drbd100"), changed);
    run(JobAction.WRITE_SNAPSHOT);

    assertThat(device).hasBinaryContent(Arrays.copyOf(old, BYTES));
    assertThat(commands)
        .filteredOn(command -> command.startsWith("lvm"))
        .allMatch(command -> command.startsWith("lvm lvs"));
    Files.write(device, changed);
    assertThat(
            new DiskOverwrite(host, VOLUME).write(0, new ByteArrayInputStream(old), BYTES, _ -> {}))
        .isEqualTo(DiskOverwrite.CHUNK_BYTES + 4096);
  }

  /** The rollback writes 8 GiB, and the other snapshot has 5 GiB free. */
  @Test
  void anotherSnapshotIsExtendedBeforeARollbackOrPreventsIt() throws Exception {
    percent = "80.00";
    otherSnapshot =
        """
        , {"vg_name": "ha", "lv_name": "web_hasnap_2", "lv_tags": "ha.snapshot-of=id,ha.snapshot=2",
         "lv_size": "10737418240", "origin": "web", "origin_size": "107374182400", "lv_attr": "sri-a-s---",
         "data_percent": "50.00", "vg_free": "%d", "vg_extent_size": "4194304"}
        """;
    freeBytes = 3 * GIB;
    assertThatThrownBy(() -> run(JobAction.RESERVE_SNAPSHOT_SPACE))
        .hasMessageContaining("would overflow");
    assertThat(commands).noneMatch(command -> command.contains("lvextend"));

    freeBytes = 4 * GIB;
    run(JobAction.RESERVE_SNAPSHOT_SPACE);

    assertThat(commands)
        .filteredOn(command -> command.contains("lvextend"))
        .singleElement()
        .asString()
        .contains("+896", "ha/web_hasnap_2");
  }

  @Test
  void anInvalidSnapshotAndAShortSourceAreErrors() throws Exception {
    Path device = Files.write(directory.resolve("drbd100"), new byte[BYTES]);
    attributes = "sri-I-s---";
    assertThatThrownBy(() -> run(JobAction.WRITE_SNAPSHOT))
        .hasMessageContaining("run out of space");
    assertThat(device).hasBinaryContent(new byte[BYTES]);
    assertThatThrownBy(() ->
            new DiskOverwrite(host, VOLUME)
                .write(0, new ByteArrayInputStream(old, 0, BYTES - 1), BYTES, _ -> {}))
        .hasMessageContaining("fewer than");
  }

  /** {@code resume-io} would also end the suspension with which DRBD waits for fencing. */
  @Test
  void aSnapshotOnlyQueriesDrbd() throws Exception {
    run(
        JobAction.FREEZE_GUEST,
        JobAction.CREATE_SNAPSHOT,
        JobAction.THAW_GUEST,
        JobAction.CANCEL_FREEZE);

    assertThat(commands).filteredOn(command -> command.startsWith("lvm lvcreate")).hasSize(2);
    assertThat(commands)
        .filteredOn(command -> command.startsWith("drbd"))
        .allMatch(command -> command.contains("events2") || command.contains("get-gi"));
  }

  @Test
  void theGuestWaitsForNoOtherLvmCommandThanLvcreate() throws Exception {
    run(JobAction.FREEZE_GUEST);
    commands.clear();
    run(JobAction.CREATE_SNAPSHOT);
    assertThat(commands)
        .filteredOn(command -> command.startsWith("lvm"))
        .allMatch(command -> command.startsWith("lvm lvcreate"));

    // The flush looks up the disks of the volume group.
    run(JobAction.THAW_GUEST);
    assertThat(commands).anyMatch(command -> command.startsWith("lvm pvs"));
  }

  @Test
  void aRepeatedStepReplacesItsEarlierSnapshot() throws Exception {
    devices = List.of("web", "web_hasnap_1");
    run(JobAction.CREATE_SNAPSHOT);
    assertThat(commands)
        .filteredOn(command -> command.matches("lvm lv(remove|create) .*"))
        .first()
        .asString()
        .startsWith("lvm lvremove");
  }

  @Test
  void aWriteBetweenTwoDisksAndADisconnectionAreDetected() throws Exception {
    run(JobAction.FREEZE_GUEST);
    guestWrites = true;
    assertThatThrownBy(() -> run(JobAction.CREATE_SNAPSHOT))
        .hasMessageContaining("were written to");
    generation = "2222222222222222";
    assertThatThrownBy(() -> run(JobAction.THAW_GUEST)).hasMessageContaining("were disconnected");
  }

  @Test
  void aFailedLvcreateDoesNotLeaveTheOriginSuspended() {
    lvcreateFails = true;
    assertThatThrownBy(() -> run(JobAction.CREATE_SNAPSHOT))
        .hasMessageContaining("insufficient free space");
    assertThat(commands.getLast()).startsWith("lvm lvchange").endsWith("--refresh ha/web");
  }

  /** The snapshot has 10 GiB, and its origin 100 GiB. */
  @Test
  void extendsASnapshotAsFarAsTheVolumeGroupAllows() throws Exception {
    LvmSnapshots lvm = new LvmSnapshots(new StorageTools(host));
    percent = "49.00";
    lvm.extendIfNeeded(lvm.list().getLast());
    assertThat(commands).noneMatch(command -> command.contains("lvextend"));
    percent = "51.00";
    lvm.extendIfNeeded(lvm.list().getLast());
    assertThat(commands.getLast()).endsWith("--extents=+2560 ha/web_hasnap_1");
    freeBytes = GIB;
    lvm.extendIfNeeded(lvm.list().getLast());
    assertThat(commands.getLast()).endsWith("--extents=+256 ha/web_hasnap_1");
    freeBytes = 0;
    assertThatThrownBy(() -> lvm.extendIfNeeded(lvm.list().getLast()))
        .hasMessageContaining("is full");
  }

  private void run(JobAction... actions) throws IOException, InterruptedException {
    for (JobAction action : actions) {
      JobPlan plan =
          new JobPlan(
                  JobPlan.JobKind.CREATE_SNAPSHOT,
                  List.of(VOLUME),
                  List.of(new JobStep(action, WEB, SPEC.nodes())),
                  List.of(),
                  0,
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty(),
                  Optional.empty())
              .with(new SnapshotDetail("", Optional.of(SPEC)));
      Job job =
          new Job(
              1,
              plan,
              "root",
              Instant.EPOCH,
              Instant.EPOCH,
              JobState.RUNNING,
              0,
              SPEC.nodes(),
              Optional.empty(),
              Optional.empty(),
              List.of(),
              result);
      result =
          result.plus(
              SnapshotRunner.HANDLERS.run(
                  new NodeStep(ALICE, job, NodeServices.of(host), _ -> {})));
    }
  }

  private static ManagedVolume disk(String name, int minor) {
    List<ManagedVolume.Backing> replicas =
        SPEC.nodes().stream()
            .map(node -> new ManagedVolume.Backing(node, "10.0.0.1", "ha", name, Optional.empty()))
            .toList();
    return new ManagedVolume(
        WEB,
        "id",
        BYTES,
        4 << 20,
        minor,
        7900,
        replicas,
        Optional.empty(),
        true,
        VerifyState.NONE,
        Optional.empty());
  }

  private final class FileHost implements StorageHost {
    @Override
    public CommandOutcome run(Command command, Duration timeout) {
      commands.add(String.join(" ", command.arguments()));
      String verb = command.arguments().get(1);
      if (verb.equals("lvcreate") && lvcreateFails) {
        return new CommandOutcome.Exited(
            5, "Volume group \"ha\" has insufficient free space", Duration.ZERO);
      }
      writtenKib += verb.equals("lvcreate") && guestWrites ? 4 : 0;
      String output =
          switch (verb) {
            case "events2" -> events();
            case "get-gi" ->
                generation + ":0000000000000000:0000000000000004:0000000000000000:1:1:1:1:0:0:0";
            case "lvs" -> logicalVolumes();
            case "pvs" -> "{\"report\": []}";
            default -> "";
          };
      return new CommandOutcome.Exited(0, output, Duration.ZERO);
    }

    private String events() {
      return """
      exists resource name:web role:Primary suspended:no
      exists connection name:web conn-name:peer connection:Connected role:Secondary
      exists device name:web volume:0 minor:100 disk:UpToDate size:%1$d read:0 written:%2$d
      exists device name:web volume:1 minor:101 disk:UpToDate size:%1$d read:0 written:0
      exists peer-device name:web conn-name:peer volume:0 replication:Established peer-disk:UpToDate
      exists peer-device name:web conn-name:peer volume:1 replication:Established peer-disk:UpToDate
      exists -
      """
          .formatted(BYTES / 1024, writtenKib);
    }

    private String logicalVolumes() {
      return """
      {"report": [{"lv": [
        {"vg_name": "ha", "lv_name": "web", "lv_tags": "ha.volume=id"},
        {"vg_name": "ha", "lv_name": "web_disk1", "lv_tags": "ha.volume=id"},
        {"vg_name": "ha", "lv_name": "web_hasnap_1", "lv_tags": "ha.snapshot-of=id,ha.snapshot=1",
         "lv_size": "%d", "origin": "web", "origin_size": "%d", "lv_attr": "%s",
         "data_percent": "%s", "vg_free": "%d", "vg_extent_size": "4194304"}%s]}]}
      """
          .formatted(
              10 * GIB,
              100 * GIB,
              attributes,
              percent,
              freeBytes,
              otherSnapshot.formatted(freeBytes));
    }

    @Override
    public DiskFile open(String device, boolean writable) throws IOException {
      assertThat(writable).isEqualTo(device.startsWith("/dev/drbd"));
      return StorageHost.super.open(
          directory.resolve(Path.of(device).getFileName()).toString(), writable);
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.of("version: 8.4.11").filter(_ -> path.equals("/proc/drbd"));
    }

    @Override
    public void write(String path, String text) {}

    @Override
    public void delete(String path) {}

    @Override
    public List<String> list(String path) {
      return path.equals("/dev/ha") ? devices : List.of();
    }

    @Override
    public boolean hasProgram(String program) {
      return true;
    }

    @Override
    public String fenceHandler() {
      return "";
    }
  }
}
