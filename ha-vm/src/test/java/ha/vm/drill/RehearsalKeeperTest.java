package ha.vm.drill;

import static ha.jobs.TestLeader.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.Operation;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.TestLeader;
import ha.model.Term;
import ha.model.job.JobAction;
import ha.model.ledger.Rehearsals;
import ha.storage.simulated.SimulatedDrbd;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedLvm;
import ha.storage.simulated.ToolCall;
import ha.vm.reboot.ServerJobFixture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RehearsalKeeperTest {
  private static final String FILE = "/var/lib/had/rehearsal.json";
  private final ServerJobFixture servers = new ServerJobFixture();
  private final TestLeader leader = servers.leader;
  private final SimulatedHost host = new SimulatedHost();
  private final List<Operation> operations = new CopyOnWriteArrayList<>();
  private final List<Long> canceled = new ArrayList<>();
  private final RehearsalKeeper keeper = newKeeper();
  private final SimulatedDrbd.Resource drbd;
  private boolean stopHangs;

  RehearsalKeeperTest() throws Exception {
    servers.start(new VolumeRequest.Rehearse());
    SimulatedLvm.Group group = host.lvm.addGroup("vg0", "/dev/sdb", 1L << 30);
    host.drbd.load("8.4.11");
    host.install(_ -> "", "blkdiscard", "drbdmeta");
    List.of("down", "detach", "resume-io", "primary").forEach(word -> host.answer(word, 0, ""));
    keeper.create(servers.job());
    drbd = host.drbd.up(Rehearsals.VOLUME.value());
    drbd.attach(101, host.lvm.addVolume(group, "other", 4 << 20), 4 << 20);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 11})
  void aPromotionFailsUnlessTheHandlerHasOutdatedThePeer(int exitCode) {
    host.answer("primary", exitCode, "");
    assertThat(run(JobAction.REHEARSAL_PROMOTE)).contains("could not run the fence-peer handler");
    assertThat(host.commands())
        .filteredOn(call -> call.has("primary") || call.has("disconnect"))
        .extracting(ToolCall::line)
        .containsExactly(
            "drbdadm disconnect ha-rehearsal-disk", "drbdadm primary ha-rehearsal-disk");
  }

  @Test
  void aPrimaryPeerIsNotDisconnected() {
    drbd.peerPrimary = true;
    assertThat(run(JobAction.REHEARSAL_PROMOTE)).contains("not both Secondary");
    assertThat(drbd.connected).isTrue();
  }

  @Test
  void aLaterDaemonDeletesTheLeftoversOnceTheVmStops() throws Exception {
    check(newKeeper());
    assertThat(operations).isEmpty();
    servers.cluster.finish();
    stopHangs = true;
    check(newKeeper());
    assertThat(operations).containsExactly(Operation.STOP);
    assertThat(host.list("/dev/vg0")).contains("ha-rehearsal-disk");
    stopHangs = false;
    check(newKeeper());
    assertThat(host.list("/dev/vg0")).containsExactly("other");
    assertThat(host.list("/etc")).isEmpty();
    assertThat(host.read(FILE)).isEmpty();
  }

  @Test
  void aSuspendedVolumeEndsTheRehearsal() throws Exception {
    host.answer(
        "events2", 0, "exists resource name:ha-rehearsal-disk role:Primary suspended:fencing\n");
    check(keeper);
    assertThat(host.commands())
        .extracting(ToolCall::verb)
        .containsSubsequence("detach", "resume-io", "down");
    assertThat(run(JobAction.REHEARSAL_MIGRATE)).contains("lost their connection");
  }

  @Test
  void maintenanceModeCancelsTheRehearsal() throws Exception {
    leader.configure(leader.yaml().replace("cluster: {", "cluster: {maintenance: true, "));
    check(keeper);
    assertThat(canceled).containsExactly(servers.job().id());
    assertThat(operations).containsExactly(Operation.STOP);
  }

  @Test
  void aStoppingDaemonInterruptsTheStepAndStopsTheVm() throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    FutureTask<Void> step =
        new FutureTask<>(() -> {
          keeper.run(_ -> {
            running.countDown();
            new CountDownLatch(1).await();
          });
          return null;
        });
    Thread.startVirtualThread(step);
    running.await();
    keeper.close();
    assertThatThrownBy(() -> step.get(1, TimeUnit.MINUTES))
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(operations).containsExactly(Operation.STOP);
  }

  private String run(JobAction step) {
    servers.cluster.runUntil(step);
    return ((StepOutcome.StepFailed) leader.runStep(ALICE, servers.job(), keeper)).cause();
  }

  private void check(RehearsalKeeper which) throws InterruptedException {
    which.check(
        new CoreSnapshot(
            leader.record,
            Optional.of(leader.context().definitions()),
            Term.NONE,
            leader.context().format(),
            true,
            true,
            true,
            true,
            false,
            List.of()));
  }

  private RehearsalKeeper newKeeper() {
    return new RehearsalKeeper(
        ALICE,
        host,
        FILE,
        (operation, _, _) -> {
          operations.add(operation);
          if (stopHangs) {
            throw new IOException("QEMU has not exited");
          }
        },
        canceled::add);
  }
}
