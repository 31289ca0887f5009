package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.RehearsalResult;
import ha.model.job.RehearsalResult.RehearsalOutcome;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.model.outage.Outage;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.simulation.world.World;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fault at each step of a rehearsal neither gets a server fenced nor stops the owner's VM. */
@Slow
final class RehearsalFaultsTest {
  private static final int STEPS = 17;

  enum RehearsalFault {
    CUT_CABLE,
    HANGING_STOP,
    LEADER_CRASH
  }

  private TwoServers servers;
  private World world;
  private ServiceCheck health;
  private int reached = -1;

  RehearsalFaultsTest() {
    boot();
  }

  private void boot() {
    servers =
        new TwoServers(AddedDevice.NONE, "", List.of(VolumeWorkload.VM), 1, Variant.SOUND, false);
    world = servers.world;
    health = new ServiceCheck(world);
    world.storage().refuseScheduledJobs();
    world.storage().onBegin((job, _) -> reached = job.position());
  }

  @AfterEach
  void close() {
    servers.close();
  }

  @ParameterizedTest
  @EnumSource
  void noFaultCausesAFence(RehearsalFault fault) {
    for (int position = 0; position < STEPS; position++) {
      if (fault == RehearsalFault.LEADER_CRASH && position > 0) {
        // Repeated crashes get a server fenced, with or without a rehearsal.
        close();
        boot();
      }
      JobStep step = runUntil(position);
      switch (fault) {
        case CUT_CABLE -> cutCable(step);
        case HANGING_STOP -> hangInStop();
        case LEADER_CRASH -> crashLeader();
      }
      await(() -> health.whyNotWell().isEmpty());
      assertThat(record().fences()).isEmpty();
      // The owner's volume uses the same cable, and pauses until its own handler has an answer.
      assertThat(record().outages().ended())
          .allMatch(outage ->
              fault == RehearsalFault.CUT_CABLE && outage.cause() == Outage.Cause.WRITES_FROZEN);
      assertThat(servers.stopped).isFalse();
    }
    assertThat(askAsHandler(world.machine(0)).succeeded()).as("a leftover").isFalse();
  }

  @Test
  void aFailoverDoesNotWaitForAHangingRehearsal() {
    world.storage().prolong(JobAction.REHEARSAL_STOP, Duration.ofDays(10));
    assertThat(runUntil(10).action()).isEqualTo(JobAction.REHEARSAL_STOP);
    Machine host = servers.writers().getFirst();
    host.breakDown();
    await(() -> servers.writers().contains(servers.peerOf(host)));
    assertThat(awaitResult().outcome()).isEqualTo(RehearsalOutcome.SKIPPED);
  }

  private void cutCable(JobStep step) {
    world.volumes().getFirst().cut(Duration.ofDays(1));
    world.storage().failWhen(job -> job.state() == JobState.RUNNING);
    for (Machine server : servers.servers()) {
      assertThat(askAsHandler(server).succeeded())
          .isEqualTo(
              step.action() == JobAction.REHEARSAL_PROMOTE && step.nodes().contains(server.name()));
    }
    assertThat(awaitResult().hasFailed()).isTrue();
    ResourceId volume = VolumeWorkload.VM.volume();
    await(() -> !record().outdatedReplicas(volume).isEmpty());
    servers.repairNetwork();
    await(() -> record().outdatedReplicas(volume).isEmpty());
    // Cuts in quick succession would count as a loose cable, and delay the reconnection.
    servers.pass(31);
  }

  private void hangInStop() {
    world.storage().failWhen(_ -> true);
    assertThat(awaitResult().hasFailed()).isTrue();
    assertThat(record().jobs().getLast().failures().getLast().action())
        .isEqualTo(JobAction.REHEARSAL_CLEAN_UP);
  }

  private void crashLeader() {
    Term term = record().term();
    health.leader().orElseThrow().machine().killDaemon(Duration.ofSeconds(2));
    await(() -> health.leader().isPresent() && !record().term().equals(term));
    assertThat(awaitResult().hasFailed()).isFalse();
  }

  private JobStep runUntil(int position) {
    world.storage().failWhen(_ -> false);
    reached = -1;
    var group =
        new HostInventory.VolumeGroup("ha", 50L << 30, 4 << 20, true, false, new TreeMap<>());
    var request =
        new JobSubmission(
            new JobRequest(new VolumeRequest.Rehearse(), false, ""),
            servers.servers().stream()
                .map(host -> VolumeWorkload.inventory(host.name(), "10.0.1.1", List.of(group)))
                .toList(),
            new TreeMap<>());
    servers.pass(2);
    JobAnswer answer =
        ask(health.leader().orElseThrow().machine(), Endpoints.SUBMIT_JOB, request)
            .read(JobAnswer.class);
    assertThat(answer.warnings()).isEmpty();
    List<JobStep> steps = answer.job().orElseThrow().plan().steps();
    assertThat(steps).hasSize(STEPS);
    await(() -> reached == position);
    return steps.get(position);
  }

  /** An ordinary volume with two Primaries would get the peer fenced after this time. */
  private ApiReply askAsHandler(Machine server) {
    return ask(
        server,
        Endpoints.FENCE_PEER,
        new FencePeerRequest(
            Optional.of(Rehearsals.VOLUME.value()),
            servers.peerOf(server).name(),
            Optional.empty(),
            Optional.of(Duration.ofMinutes(4))));
  }

  private ApiReply ask(Machine server, Endpoint<?, ?> endpoint, Record request) {
    List<ApiReply> reply = new ArrayList<>();
    server
        .daemon()
        .orElseThrow()
        .call(ApiCall.to(endpoint, Json.text(request), "root@" + server), reply::add);
    await(() -> !reply.isEmpty());
    return reply.getFirst();
  }

  private RehearsalResult awaitResult() {
    await(() -> health.leader().isPresent() && Rehearsals.active(record()).isEmpty());
    return Rehearsals.latest(health.leader().orElseThrow().definitions(), record()).orElseThrow();
  }

  /** Small steps, so that no step of the job is missed. */
  private void await(BooleanSupplier condition) {
    for (int millis = 0; !condition.getAsBoolean(); millis += 5) {
      assertThat(millis).isLessThan(300_000);
      servers.pacer.advance(Duration.ofMillis(5));
      servers.stopped |=
          servers.servers().stream().noneMatch(host -> host.instance("web").isActive());
    }
  }

  private ClusterRecord record() {
    return health.leader().orElseThrow().core().controller().record();
  }
}
