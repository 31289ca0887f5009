package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.SnapshotDetail;
import ha.model.job.SnapshotFindings.GuestThawed;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.job.VmTarget;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl vm snapshot}. */
class SnapshotCommandsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final VmRecord VM =
      new VmRecord(
          WEB,
          "5d1c7a40-0000-4000-8000-0000000000aa",
          new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
          DISK,
          "id",
          List.of(),
          new VmSpec(List.of(), List.of(), false, new TreeMap<>()),
          Optional.empty(),
          true);
  private static final VolumeSnapshot GOOD =
      snapshot("before-upgrade", List.of(Samples.ALICE, Samples.BOB));
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          DISK,
          "id",
          1 << 30,
          1 << 30,
          100,
          7900,
          List.of(),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());

  @BeforeEach
  void daemonAcceptsEverything() {
    has(GOOD, snapshot("full", List.of()));
    daemon()
        .on(
            Endpoints.START_JOB,
            request -> new JobAnswer(Optional.of(done(request.request())), "", List.of()));
  }

  @Test
  void showsSnapshotsAndResults() throws IOException {
    String text =
        snapshot("list").out()
            + snapshot("create web before-upgrade").out()
            + snapshot("rollback web before-upgrade").err()
            + snapshot("rollback web before-upgrade --confirm web").out()
            + snapshot("remove web before-upgrade --yes").out()
            + snapshot("list web -o json").out();
    has();
    Golden.check("vm-snapshot", text + snapshot("list").out());
  }

  @Test
  void aRollbackNeedsTheNameOfTheVm() {
    assertThat(snapshot("rollback web before-upgrade --yes").code()).isNotZero();
    assertThat(snapshot("rollback web before-upgrade --confirm before-upgrade").code()).isNotZero();
    assertThat(snapshot("remove web before-upgrade").code()).isNotZero();
    assertThat(snapshot("rollback web before-upgrade --confirm web --keep-settings").code())
        .isZero();
    assertThat(daemon().received(JobRequest.class))
        .filteredOn(request -> !request.dryRun())
        .map(JobRequest::request)
        .containsExactly(
            new RollBackSnapshot(WEB, "before-upgrade", Optional.of(GOOD.spec().id()), true));
  }

  private void has(VolumeSnapshot... snapshots) {
    daemon()
        .on(
            Endpoints.MANAGED_VOLUMES,
            _ ->
                new ManagedVolumeList(
                    List.of(VOLUME.withSnapshots(List.of(snapshots))), List.of(VM)));
  }

  private Run snapshot(String arguments) {
    return run().hactl(("vm snapshot " + arguments).split(" ", -1));
  }

  private static VolumeSnapshot snapshot(String name, List<NodeName> nodes) {
    return new VolumeSnapshot(
        new SnapshotSpec("id" + name.length(), Optional.of(name), DISK, nodes, Optional.of(VM)),
        Samples.NOW.minus(Duration.ofHours(5)),
        SnapshotConsistency.FROZEN,
        List.of(),
        Duration.ZERO);
  }

  private static Job done(VolumeRequest request) {
    JobKind kind =
        switch (request) {
          case CreateSnapshot _ -> JobKind.CREATE_SNAPSHOT;
          case RemoveSnapshot _ -> JobKind.REMOVE_SNAPSHOT;
          case VolumeRequest _ -> JobKind.ROLL_BACK_SNAPSHOT;
        };
    JobPlan plan =
        new JobPlan(
                kind,
                List.of(VOLUME),
                List.of(new JobStep(JobAction.WAIT_UNTIL_VM_STARTED, WEB, List.of())),
                List.of(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(VmTarget.of(WEB)),
                Optional.empty())
            .with(new SnapshotDetail("vm snapshot", Optional.of(GOOD.spec())));
    JobResult result =
        JobResult.of(new SnapshotCreated(Samples.NOW, List.of()))
            .plus(JobResult.of(new GuestThawed(SnapshotConsistency.FROZEN, Duration.ofSeconds(2))));
    return new Job(
        4,
        plan,
        "root",
        Samples.NOW,
        Samples.NOW,
        JobState.DONE,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        result);
  }
}
