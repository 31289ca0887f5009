package ha.vm.drill;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.Refusal;
import ha.api.job.JobMessages.StepOutcome;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.jobs.ClusterApi;
import ha.jobs.NodeServices;
import ha.jobs.ScriptedApi;
import ha.jobs.TestLeader;
import ha.jobs.runtime.NodeSteps;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.job.DrillDetail.DrillResult;
import ha.model.job.DrillDetail.DrillTest;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction.FenceMode;
import ha.storage.simulated.SimulatedHost;
import ha.vm.query.VmStatuses;
import ha.vm.reboot.ServerJobFixture;
import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Alice tests bob, and watches a simulated guest in virtual time. */
final class DrillTestsTest {
  private final ScriptedApi api =
      new ScriptedApi().answering(Endpoints.ORDER, new OrderAccepted("1.1", "accepted"));
  private final GuestWatcher host = new GuestWatcher();
  private final ServerJobFixture servers;
  private final TestLeader leader;
  private final Definitions definitions;

  DrillTestsTest() throws Refusal {
    servers = new ServerJobFixture();
    leader = servers.leader;
    definitions = leader.context().definitions();
  }

  @Test
  void aFailoverThatLosesNothingPasses() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    host.afterOrder = () -> host.restartGuest(0);

    assertThat(run())
        .isInstanceOfSatisfying(
            StepOutcome.StepDone.class,
            done ->
                assertThat(done.result().findings(DrillResult.class))
                    .singleElement()
                    .returns(true, DrillResult::restarted));
    assertThat(orders())
        .singleElement()
        .isInstanceOfSatisfying(
            Order.FenceOrder.class,
            fence ->
                assertThat(fence)
                    .returns(BOB, Order.FenceOrder::node)
                    .returns(FenceMode.REBOOT, Order.FenceOrder::mode));
  }

  @ParameterizedTest
  @EnumSource(names = {"DRILL_FENCE", "DRILL_VERIFY"})
  void oneLostRecordFailsTheTest(JobAction test) throws Refusal {
    reach(test);
    host.afterOrder = () -> host.restartGuest(1);

    assertFails("data was lost");
  }

  @Test
  void aRestartedDaemonDoesNotFenceASecondTime() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    servers.report(new StepOutcome.StepProgress(50));

    assertFails("the daemon has restarted");
    assertThat(orders()).isEmpty();
  }

  @Test
  void noServerIsFencedWhileNoRecordArrives() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    host.guestWrites = false;

    assertFails("no record of the test VM");
    assertThat(orders()).isEmpty();
  }

  @Test
  void noServerIsFencedAfterAnUnexplainedRestart() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    host.restartGuest(0);

    assertFails("restarted between two tests");
    assertThat(orders()).isEmpty();
  }

  @Test
  void aCanceledDrillFencesNoServer() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    leader.cancel(false);
    // The worker interrupts a canceled step, but only a real wait notices that.
    Thread.currentThread().interrupt();

    assertThat(run()).isInstanceOf(StepOutcome.StepInterrupted.class);
    assertThat(orders()).isEmpty();
  }

  @Test
  void aFailedFenceIsWithdrawnSoThatItCannotHappenLater() throws Refusal {
    reach(JobAction.DRILL_FENCE);
    host.afterOrder =
        () ->
            leader.record =
                leader.record.apply(
                    new Position(Term.NONE, leader.record.position().index() + 1),
                    new LedgerEntry.FenceFailed(
                        leader.now, BOB, new Incarnation(1), "bob-bmc", "wrong password"));

    assertFails("wrong password");
    var request =
        new OperatorOverride.FenceWanted(
            BOB, Optional.of(new Incarnation(1)), FenceMode.REBOOT, Optional.empty());
    assertThat(orders())
        .hasSize(2)
        .endsWith(new Order.CancelOrder(request.key(), servers.job().label()));
  }

  @Test
  void aMigrationPassesIfTheGuestKeepsRunning() throws Refusal {
    reach(JobAction.DRILL_MIGRATE);

    assertThat(run()).isInstanceOf(StepOutcome.StepDone.class);
    assertThat(orders()).singleElement().isInstanceOf(Order.MigrateOrder.class);
  }

  @Test
  void aMigrationThatRestartsTheGuestFails() throws Refusal {
    reach(JobAction.DRILL_MIGRATE);
    host.afterOrder = () -> host.restartGuest(0);

    assertFails("should have kept running");
  }

  @Test
  void anOldCheckDoesNotHideABrokenFenceDevice() throws Refusal {
    reach(JobAction.DRILL_CHECK_FENCING);
    fenceDeviceIs(NodeStatus.CheckState.OK);
    host.afterOrder = () -> fenceDeviceIs(NodeStatus.CheckState.FAILED);

    assertFails("bob-bmc does not work");
  }

  @ParameterizedTest
  @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
  void theDaemonCrashesOnlyUnderSystemdAndInAnActiveDrill(
      boolean service, boolean canceled, boolean crashes) throws Refusal, InterruptedException {
    reach(JobAction.DRILL_ARM_CRASH);
    Job arming = servers.job();
    servers.run(JobAction.DRILL_CRASH);
    servers.report(new StepOutcome.StepProgress(50));
    if (canceled) {
      leader.cancel(false);
    }
    SimulatedHost bob = new SimulatedHost();
    bob.answer("--property=MainPID", 0, (service ? ProcessHandle.current().pid() : 0) + "\n");
    bob.answer("is-enabled", 0, "enabled\n");

    StepOutcome outcome = leader.runStep(BOB, arming, host, bob);
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals("drill-crash")) {
        thread.join();
      }
    }

    assertThat(outcome instanceof StepOutcome.StepDone).isEqualTo(service);
    assertThat(host.crashed.get()).isEqualTo(crashes);
  }

  private void fenceDeviceIs(NodeStatus.CheckState state) {
    var check =
        new FenceChecks.Check(
            1,
            new DeviceId("bob-bmc"),
            "ipmi",
            ALICE,
            state,
            Optional.of(leader.now),
            "",
            Optional.empty());
    api.answering(Endpoints.FENCE_CHECKS, new FenceChecks(BOB, List.of(check), List.of()));
  }

  private void reach(JobAction step) throws Refusal {
    servers.start(ServerJobFixture.drill(true, true));
    servers.run(step);
    api.answering(
        Endpoints.STATUS, VmStatuses.running("alice", List.of(servers.detail().vm().value())));
  }

  private StepOutcome run() {
    return new NodeSteps(leader.types, ALICE, NodeServices.of(host))
        .run(servers.job(), percent -> servers.report(new StepOutcome.StepProgress(percent)));
  }

  private void assertFails(String cause) {
    assertThat(run())
        .isInstanceOfSatisfying(
            StepOutcome.StepFailed.class, failed -> assertThat(failed.cause()).contains(cause));
  }

  private List<Order> orders() {
    return api.requests.stream()
        .filter(OrderRequest.class::isInstance)
        .map(request -> ((OrderRequest) request).order())
        .toList();
  }

  /** The guest writes one record whenever the test sleeps. */
  private final class GuestWatcher implements DrillHost {
    final AtomicBoolean crashed = new AtomicBoolean();
    Runnable afterOrder = () -> {};
    boolean guestWrites = true;
    private Consumer<byte[]> listener = _ -> {};
    private MonoTime now = new MonoTime(0);
    private int boot = 1;
    private int firstMissing = 1;
    private int record = 100;

    void restartGuest(int lostRecords) {
      boot++;
      record -= lostRecords;
      firstMissing = record + 1;
    }

    @Override
    public void sleep(Duration time) {
      now = now.plus(time);
      if (!orders().isEmpty()) {
        afterOrder.run();
        afterOrder = () -> {};
      }
      if (guestWrites) {
        listener.accept(
            ByteBuffer.allocate(18)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(HexFormat.of().parseHex("026861" + servers.detail().id()))
                .putInt(boot)
                .putInt(firstMissing)
                .putInt(++record)
                .array());
      }
    }

    @Override
    public MonoTime now() {
      return now;
    }

    @Override
    public Closeable listen(String bridge, Consumer<byte[]> receiver) {
      listener = receiver;
      return () -> listener = _ -> {};
    }

    @Override
    public void crash() {
      crashed.set(true);
    }

    @Override
    public ClusterApi as(String author) {
      return api;
    }

    @Override
    public CoreSnapshot state() {
      return VirtualTasks.leader(definitions, leader.record, true, false);
    }

    @Override
    public Optional<DrillPrediction> predict(DrillTest test) {
      return Optional.empty();
    }
  }
}
