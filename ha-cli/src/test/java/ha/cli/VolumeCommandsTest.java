package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobResult.Measurement;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.json.Json;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hactl volume} and {@code hactl jobs}. */
class VolumeCommandsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final List<NodeName> BOTH = List.of(Samples.ALICE, Samples.BOB);
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          WEB,
          "0123456789abcdef",
          50L << 30,
          51L << 30,
          100,
          7900,
          List.of(
              new ManagedVolume.Backing(
                  Samples.ALICE, "192.168.9.1", "ha", "web", Optional.of("/dev/sdb")),
              new ManagedVolume.Backing(
                  Samples.BOB, "192.168.9.2", "ha", "web", Optional.of("/dev/sdb"))),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());

  private static Job job(JobKind kind, JobState state, int position, JobResult result) {
    List<JobStep> steps =
        List.of(
            new JobStep(JobAction.CREATE_LOGICAL_VOLUME, WEB, BOTH),
            new JobStep(JobAction.ADD_RESOURCES, WEB, List.of()));
    JobPlan plan =
        new JobPlan(
            kind,
            List.of(VOLUME),
            steps,
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Instant started = Samples.ago(Duration.ofMinutes(2));
    return new Job(
        4,
        plan,
        "root@alice",
        started,
        started,
        state,
        position,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        result);
  }

  private void jobEndsWith(JobKind kind, JobResult result) {
    daemon()
        .on(
            Endpoints.START_JOB,
            _ ->
                new JobAnswer(
                    Optional.of(job(kind, JobState.RUNNING, 0, JobResult.NONE)), "", List.of()));
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of(job(kind, JobState.DONE, 1, result))));
  }

  private List<VolumeRequest> started() {
    return daemon().received(JobRequest.class).stream()
        .filter(request -> !request.dryRun())
        .map(JobRequest::request)
        .toList();
  }

  @Test
  void createAcceptsAVolumeGroupForEachNode() {
    jobEndsWith(JobKind.CREATE, JobResult.NONE);
    Run run = run().hactl("volume", "create", "web", "--size=1G", "--vg", "a", "--vg", "bob=b");

    assertThat(run.code()).isZero();
    var target = started().getFirst().target();
    assertThat(target.volumeGroupOn(Samples.ALICE)).contains("a");
    assertThat(target.volumeGroupOn(Samples.BOB)).contains("b");
    assertThat(target.commonVolumeGroup()).isEmpty();
  }

  @Test
  void createIfMissingSkipsAnExistingVolume() {
    jobEndsWith(JobKind.CREATE, JobResult.NONE);
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(VOLUME), List.of()));

    assertThat(run().hactl("volume", "create", "web", "--size=1G", "--if-missing").code()).isZero();
    assertThat(started()).isEmpty();
    assertThat(run().hactl("volume", "create", "db", "--size=1G", "--if-missing").code()).isZero();
    assertThat(started()).hasSize(1);
  }

  @Test
  void createShowsEachStep() throws IOException {
    jobEndsWith(JobKind.CREATE, JobResult.NONE);
    String dryRun =
        run()
            .hactl("volume", "create", "web", "--size", "50G", "--disk", "/dev/sdb", "--dry-run")
            .out();
    assertThat(started()).isEmpty();
    Run run = run().hactl("volume", "create", "web", "--size", "50G", "--disk", "bob=/dev/sdc");
    assertThat(run.code()).isZero();
    assertThat(started().getFirst().target().disk(Samples.BOB)).contains("/dev/sdc");
    Golden.check(
        "volume-create",
        dryRun + run.out() + run().hactl("jobs").out() + run().hactl("jobs", "show", "4").out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--size 50",
        "--size 1G --mount /srv",
        "--size 1G --filesystem ocfs2",
        "--size 1G --vg bob=a --vg bob=b",
        "--size 1G --disk bob=/dev/sdb --vg bob=a",
        "--size 1G --disk /dev/sdb --vg vg0"
      })
  void createRejectsUnclearOptions(String options) {
    assertThat(run().hactl(("volume create web " + options).split(" ", -1)).code())
        .isEqualTo(ExitCode.USAGE);
    assertThat(daemon().received(JobRequest.class)).isEmpty();
  }

  @Test
  void removeNeedsTheNameAndNotJustYes() {
    jobEndsWith(JobKind.REMOVE, JobResult.NONE);
    assertThat(run().hactl("volume", "remove", "web", "--yes").err()).contains("--confirm web");
    assertThat(run().hactl("volume", "remove", "web", "--confirm", "mail").code()).isNotZero();
    assertThat(run().terminal().typing("y\n").hactl("volume", "remove", "web").code()).isNotZero();
    assertThat(started()).isEmpty();
    assertThat(run().terminal().typing("web\n").hactl("volume", "remove", "web").code()).isZero();
    assertThat(started()).containsExactly(new VolumeRequest.RemoveVolume(WEB));
  }

  @Test
  void verifyFailsIfTheReplicasDiffer() {
    jobEndsWith(JobKind.VERIFY, new JobResult(Optional.of(8192L), List.of(), List.of()));
    Run run = run().hactl("volume", "verify", "web");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out()).contains("differed by 8 KiB");
  }

  @Test
  void listShowsTheResyncAndManualVolumes() throws IOException {
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of()));
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(VOLUME), List.of()));
    SortedMap<NodeName, SortedMap<String, String>> attributes = new TreeMap<>();
    attributes.put(
        Samples.ALICE,
        new TreeMap<>(
            Map.of(
                "drbd-web",
                "role=Primary disk=UpToDate peer=bob,Connected,Secondary,Inconsistent resync=42"
                    + " resync-seconds=180",
                "drbd-r0",
                "role=Secondary disk=UpToDate peer=bob,Connecting,Unknown,DUnknown")));
    daemon().on(Endpoints.ATTRIBUTES, _ -> new NodeAttributes(attributes));
    Golden.check(
        "volume-list",
        run().hactl("volume", "list").out() + run().hactl("volume", "show", "web").out());
  }

  @Test
  void benchComparesWithTheSlowerDisk() throws IOException {
    List<Measurement> measurements =
        List.of(
            sequential(JobAction.MEASURE_DISK, Samples.ALICE, 500, 2000),
            sequential(JobAction.MEASURE_DISK, Samples.BOB, 400, 2500),
            sequential(JobAction.MEASURE_ONE_WRITER, Samples.ALICE, 100, 10_000),
            sequential(JobAction.MEASURE_TWO_WRITERS, Samples.ALICE, 90, 11_000),
            sequential(JobAction.MEASURE_TWO_WRITERS, Samples.BOB, 110, 9000));
    jobEndsWith(JobKind.BENCH, new JobResult(Optional.empty(), measurements, List.of()));
    Golden.check("volume-bench", run().hactl("volume", "bench", "--yes").out());
    assertThat(
            Json.read(run().hactl("volume", "bench", "--yes", "-o", "json").out(), Job.class)
                .result()
                .measurements())
        .isEqualTo(measurements);
  }

  private static Measurement sequential(
      JobAction step, NodeName node, long mibPerSecond, long micros) {
    return new Measurement(
        step, node, JobResult.Workload.SEQUENTIAL_1M, mibPerSecond << 20, micros, 2 * micros);
  }

  @Test
  void replicateAsksBeforeItDeletesAnOldReplica() {
    jobEndsWith(JobKind.REPLICATE, JobResult.NONE);
    ManagedVolume old = VOLUME.oldReplica(Samples.BOB, 3);
    daemon()
        .on(
            Endpoints.MANAGED_VOLUMES,
            _ -> new ManagedVolumeList(List.of(VOLUME.onlyOn(Samples.ALICE), old), List.of()));
    assertThat(run().hactl("volume", "replicate").out())
        .contains("deletes the old replica of web on bob");
    assertThat(run().hactl("volume", "replicate", "--dry-run", "-o", "json").code()).isZero();
    assertThat(started()).isEmpty();
    assertThat(run().hactl("volume", "replicate", "--yes").out())
        .contains("web is in sync on alice and bob");
    assertThat(started()).singleElement().isInstanceOf(VolumeRequest.ReplicateVolume.class);

    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(old), List.of()));
    assertThat(run().hactl("volume", "replicate", "--yes").code()).isZero();
    assertThat(started().getLast()).isEqualTo(new VolumeRequest.RemoveVolume(old.name()));
  }
}
