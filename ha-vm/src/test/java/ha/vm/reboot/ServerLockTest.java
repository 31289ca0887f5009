package ha.vm.reboot;

import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.PatchDetail.PatchMode;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Patch day and the drill beside other jobs. */
final class ServerLockTest {
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final ResourceId MAIL = new ResourceId("mail");
  private static final VolumeRequest PATCH =
      new VolumeRequest.PatchServers(List.of(), PatchMode.UPDATE);
  private static final VolumeRequest DRILL = ServerJobFixture.drill(true, true);

  private final ServerJobFixture servers;
  private final TestLeader leader;

  ServerLockTest() throws Refusal {
    servers = new ServerJobFixture();
    leader = servers.leader;
    servers.turnRehearsalsOff();
  }

  static List<Named<VolumeRequest>> holders() {
    return List.of(Named.of("patch", PATCH), Named.of("drill", DRILL));
  }

  @ParameterizedTest
  @MethodSource("holders")
  void theRefusalNamesTheOtherJobAndNotItsEffects(VolumeRequest request) throws Refusal {
    servers.start(PATCH);
    leader.members.remove(BOB);

    assertThatThrownBy(() -> servers.start(request))
        .isInstanceOfSatisfying(
            Refusal.class, e -> assertThat(e.error().is(VolumeError.OTHER_JOB_ACTIVE)).isTrue());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "DRAIN_NODE",
        "WAIT_FOR_MIGRATIONS",
        "WAIT_UNTIL_DRAINED",
        "RETURN_VMS",
        "WAIT_UNTIL_RETURNED",
        "DRILL_PLACE",
        "DRILL_READY"
      })
  void theHolderWaitsForALaterJobHoweverLongThatTakes(JobAction gate) throws Refusal {
    servers.start(gate == JobAction.DRILL_PLACE || gate == JobAction.DRILL_READY ? DRILL : PATCH);
    servers.run(gate);
    Job later = servers.startCreation(MAIL);
    servers.passAnHour();

    assertThat(servers.run()).isEmpty();
    assertThat(leader.types.list(leader.record.jobs()).blocker(servers.job())).contains(later);
    assertThat(servers.cluster.finish().state()).isEqualTo(JobState.DONE);
    servers.run();
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
  }

  @ParameterizedTest
  @MethodSource("holders")
  void aDiskCanBeReplacedMeanwhile(VolumeRequest request) throws Refusal {
    servers.start(request);
    servers.setReplicaOfBob("Diskless");
    Job repair =
        servers
            .cluster
            .submit(new VolumeRequest.ReplaceDisk(DISK, BOB, StorageTarget.DEFAULT))
            .job()
            .orElseThrow();

    assertThat(leader.report(repair.stepId(), BOB, new StepOutcome.StepReady()))
        .isEqualTo(StepVerdict.PROCEED);
  }

  @Test
  void theLockEndsIfAServerIsLostWhileItsHolderWaits() throws Refusal {
    servers.start(PATCH);
    servers.startCreation(MAIL);
    servers.run();
    leader.members.remove(BOB);
    servers.passAnHour();
    servers.run();

    assertThat(servers.job().state()).isEqualTo(JobState.FAILED);
    assertThat(leader.context().locks().admitsSchedules()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = "TEST_FENCING", mode = EnumSource.Mode.EXCLUDE)
  void schedulesContinueOnlyDuringManualWork(PatchMode mode) throws Refusal {
    servers.start(new VolumeRequest.PatchServers(List.of(BOB), mode));

    assertThat(leader.context().locks().admitsSchedules()).isEqualTo(mode == PatchMode.MANUAL);
  }
}
