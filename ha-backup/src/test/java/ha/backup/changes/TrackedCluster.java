package ha.backup.changes;

import static ha.backup.overlay.OverlayLayout.BLOCK;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.api.Refusal;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.backup.RestoreCluster;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.jobs.NodeServices;
import ha.jobs.TestLeader;
import ha.jobs.runtime.NodeSteps;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.SnapshotFindings;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.VolumeSnapshot;
import ha.storage.host.DiskFile;
import ha.storage.host.StorageHost;
import ha.vm.VmCluster;
import ha.vm.snapshot.SnapshotRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** Runs the backup jobs of one VM with real restic. An array is its disk, and a map its bitmaps. */
final class TrackedCluster implements DirtyBitmaps {
  static final int BYTES = 64 * BLOCK;

  final TestRepository node;
  final Restic restic;
  final RestoreCluster cluster;
  final byte[] disk = TestRepository.random(BYTES);
  final Map<String, BitSet> bitmaps = new HashMap<>();
  String generation = "1111111111111111";
  String extents = "/dev/sdb:0-1";
  boolean monitorFails;

  /** Runs before each step on a node. */
  Consumer<JobAction> beforeStep = _ -> {};

  private final Random random = new Random(1);
  private byte[] snapshot = new byte[0];
  private long bytesRead;

  TrackedCluster(Path root) throws IOException, Refusal {
    node = new TestRepository(root);
    restic = node.directory();
    cluster =
        new RestoreCluster(
            TestLeader.YAML
                + """
                vms: {web: {disks: {root: {size: 4M}}}}
                backup:
                  {repository: %s, differential-days: 30, keep-last: 1, keep-daily: 0, keep-weekly: 0, keep-monthly: 0}
                """
                    .formatted(restic.address()));
    cluster.create(VmCluster.WEB);
  }

  /** As the guest does. */
  void write(int block) {
    writePastQemu(block);
    bitmaps.values().forEach(bitmap -> bitmap.set(block));
  }

  void writePastQemu(int block) {
    ByteBuffer.wrap(disk).putLong(block * BLOCK + 100, random.nextLong());
  }

  /** The disk at the latest snapshot. */
  byte[] snapshot() {
    return snapshot;
  }

  /** Since that snapshot. */
  long bytesRead() {
    return bytesRead;
  }

  Job backUp() throws Refusal {
    return run(new VolumeRequest.RunBackup(BackupSubject.SubjectKind.VM, "web", false));
  }

  Job run(VolumeRequest request) throws Refusal {
    cluster.submit(request);
    while (cluster.leader.job().state().isActive()) {
      cluster.report(step(cluster.leader.job()));
    }
    return cluster.leader.job();
  }

  List<StoredBackup> backups() throws IOException, InterruptedException {
    return restic.contents(TestRepository.TIMEOUT).backups();
  }

  BackupManifest manifest(StoredBackup backup) throws IOException, InterruptedException {
    return restic.manifest(restic.contents(TestRepository.TIMEOUT), backup.id());
  }

  byte[] restore(StoredBackup backup) throws IOException, InterruptedException {
    ByteArrayOutputStream image = new ByteArrayOutputStream();
    restic.readImage(manifest(backup).files().getFirst(), in -> in.transferTo(image));
    return image.toByteArray();
  }

  private StepOutcome step(Job job) {
    JobAction action = job.step().orElseThrow().action();
    beforeStep.accept(action);
    if (action == JobAction.CREATE_SNAPSHOT) {
      snapshot = disk.clone();
      bytesRead = 0;
      return new StepOutcome.StepDone(
          JobResult.of(
              new SnapshotFindings.SnapshotCreated(
                  cluster.leader.now, List.of(new VolumeSnapshot.SnapshotDisk(0, BYTES)))));
    }
    if (job.waitingFor().isEmpty()
        || cluster.leader.types.handlers(action).equals(SnapshotRunner.HANDLERS)) {
      return new StepOutcome.StepDone(JobResult.NONE);
    }
    NodeServices services =
        NodeServices.of(
            new SnapshotHost(),
            node.repositories,
            new ChangeTracking(node.root.resolve("changes"), this));
    return new NodeSteps(cluster.leader.types, job.waitingFor().getFirst(), services)
        .run(job, _ -> {});
  }

  @Override
  public void start(VmRecord vm, String name, Optional<String> keep) {
    bitmaps.keySet().retainAll(keep.stream().toList());
    bitmaps.put(name, new BitSet());
  }

  @Override
  public Optional<BitSet> read(VmRecord vm, VmDevice device, String name, long bytes)
      throws IOException {
    if (monitorFails) {
      throw new IOException("NBD server already running");
    }
    return Optional.ofNullable(bitmaps.get(name));
  }

  private final class SnapshotHost implements StorageHost, DiskFile {
    @Override
    public CommandOutcome run(Command command, Duration timeout) {
      String output =
          command.arguments().contains("get-gi")
              ? generation + ":0000000000000000:0000000000000004:0000000000000000:1:1:1:1:0:0:0\n"
              : "{\"report\": [{\"lv\": [{\"vg_name\":\"vg0\", \"lv_name\":\"web-disk\", \"seg_pe_ranges\":\"%s\"}]}]}"
                  .formatted(extents);
      return new CommandOutcome.Exited(0, output, Duration.ZERO);
    }

    @Override
    public DiskFile open(String device, boolean writable) {
      return this;
    }

    @Override
    public void read(ByteBuffer target, long position) {
      bytesRead += target.remaining();
      target.put(snapshot, (int) position, target.remaining());
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.empty();
    }

    @Override
    public List<String> list(String directory) {
      return List.of();
    }

    @Override
    public boolean hasProgram(String program) {
      return true;
    }

    @Override
    public String fenceHandler() {
      return "";
    }

    @Override
    public void write(ByteBuffer source, long position) {
      throw new AssertionError("a backup only reads");
    }

    @Override
    public void write(String path, String text) {}

    @Override
    public void delete(String path) {}

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
