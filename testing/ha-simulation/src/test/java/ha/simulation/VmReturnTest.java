package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.PlannedChange;
import ha.api.job.VolumeRequest;
import ha.core.api.verdict.ClusterVerdict;
import ha.core.api.verdict.MoveForecast;
import ha.core.api.view.ApiView;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.ledger.HistoryEvent;
import ha.model.message.Code;
import ha.policy.Scheduler;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import ha.vm.move.MigrationSteps.MigrationSkipped;
import ha.vm.move.VmMarks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The return after a standby, and the balancing. Both VMs begin on the server {@code home}. */
@Slow
final class VmReturnTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId DB = new ResourceId("db");
  private static final String SETTINGS = "    disks: {root: {size: 1G}}\n    ssh-setup: false\n";
  private static final VolumeRequest BALANCE = new VolumeRequest.BalanceVms(Optional.empty());

  private final ScriptedCluster cluster = new ScriptedCluster(1, 2, VmReturnTest::withTwoVolumes);
  private final List<String> operations = new ArrayList<>();
  private final Machine home = cluster.world.machine(0);
  private final Machine other = cluster.world.machine(1);

  VmReturnTest() {
    cluster.world.storage().refuseScheduledJobs();
    configure(yaml() + "vms:\n  web:\n" + SETTINGS + "  db:\n" + SETTINGS);
    for (ResourceId vm : List.of(WEB, DB)) {
      VolumeJobsTest.start(cluster, new VolumeRequest.ApplyVm(vm, Optional.empty(), true));
      assertThat(VmJobsTest.ended(cluster).state()).isEqualTo(JobState.DONE);
    }
    cluster.world.storage().acceptScheduledJobs();
    // A server's shutdown leaves no marks, unlike a person's migration.
    other.unwant();
    cluster.await("the shutdown", () -> runs(WEB, home) && runs(DB, home));
    cluster.pacer.advance(Duration.ofMinutes(1));
    other.want();
    cluster.awaitHealth();
    cluster.pacer.advance(Duration.ofMinutes(4));
    cluster.world.setTrap((_, action) -> {
      operations.add(action.operation() + " " + Blueprint.service(action));
      return false;
    });
  }

  @Test
  void anExpiredStandbyReturnsOnlyItsOwnVms() {
    migrate(DB, other);
    order(new Order.StandbyOrder(home.name(), true, Optional.of(home.wall().plusSeconds(90)), ""));
    cluster.await("the standby", () -> runs(WEB, other));

    assertEndsWith(home, other);
    assertThat(jobs(JobKind.RETURN_VMS)).extracting(Job::state).containsExactly(JobState.DONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aVmThatAPersonHasMovedOrStoppedStays(boolean stop) {
    drain();
    if (stop) {
      setRole(DB, Role.STOPPED);
      cluster.await("the stop", () -> !runs(DB, other));
      setRole(DB, Role.STARTED);
      cluster.await("the start", () -> runs(DB, other));
      operations.clear();
    } else {
      migrate(DB, other);
    }
    standby(home, false);

    assertEndsWith(home, other);
  }

  @Test
  void theVmsWaitForARepairedServerEvenIfItWasFenced() {
    drain();
    home.breakDown();
    home.powerOff("repair");
    cluster.await("the fence", () -> hasLeader() && !cluster.record().fences().isEmpty());
    standby(home, false);
    cluster.pacer.advance(Duration.ofMinutes(3));
    assertThat(jobs(JobKind.RETURN_VMS)).extracting(Job::state).containsExactly(JobState.RUNNING);
    home.repair();
    home.powerOn();

    assertEndsWith(home, home);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theReturnSurvivesADaemonCrash(boolean leader) {
    drain();
    operations.clear();
    standby(home, false);
    cluster.await("the first migration", () -> operations.contains("migrate_from db"));
    cluster.await("its end", () -> cluster.record().operations().isEmpty());
    Machine leading = cluster.leader().machine();
    cluster.world.machine(leading.index() + (leader ? 0 : 1)).killDaemon(Duration.ofMillis(100));

    assertEndsWith(home, home);
  }

  @Test
  void aNewStandbyKeepsTheHomes() {
    drain();
    operations.clear();
    standby(home, false);
    cluster.await("the first migration", () -> operations.contains("migrate_to db"));
    standby(home, true);
    cluster.pacer.advance(Duration.ofMinutes(2));
    assertThat(runs(WEB, other) && runs(DB, other)).isTrue();
    standby(home, false);

    assertEndsWith(home, home);
  }

  @Test
  void afterACrashTheVmsStayAndTheStatusOffersTheBalancing() {
    drain();
    standby(home, false);
    cluster.await("the return job", () -> !jobs(JobKind.RETURN_VMS).isEmpty());
    cluster.losePower(home, Duration.ZERO);
    cluster.pacer.advance(Duration.ofMinutes(2));
    assertEndsWith(other, other);
    assertThat(advice()).contains(VerdictCode.VMS_UNBALANCED.code());

    JobAnswer preview =
        cluster
            .ask(
                Endpoints.SUBMIT_JOB,
                new JobSubmission(new JobRequest(BALANCE, true, ""), List.of(), new TreeMap<>()))
            .read(JobAnswer.class);
    assertThat(preview.changes())
        .extracting(PlannedChange::text)
        .containsExactly("migrate web live to " + home.name());
    VolumeJobsTest.start(cluster, BALANCE);

    assertEndsWith(home, other);
    assertThat(jobs(JobKind.BALANCE_VMS)).extracting(Job::state).containsExactly(JobState.DONE);
    assertThat(advice()).doesNotContain(VerdictCode.VMS_UNBALANCED.code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"live-migration: false", "prefers: {OTHER: 1000}"})
  void aVmThatWouldRestartOrLeaveAgainStays(String setting) {
    drain();
    configure(yaml() + "    " + setting.replace("OTHER", other.name().value()) + "\n");
    operations.clear();
    standby(home, false);

    assertEndsWith(home, other);
    assertThat(operations).doesNotContain("migrate_to db");
    assertThat(cluster.record().history())
        .filteredOn(event -> event.is(MigrationSkipped.class))
        .hasSize(1);
  }

  @Test
  void partnersReturnTogether() {
    configure(yaml() + "constraints:\n  - together: [db, web]\n");
    drain();
    standby(home, false);

    assertEndsWith(home, home);
  }

  @Test
  void theAutomaticBalancingDoesNotUndoAPersonsMigration() {
    configure(yaml().replace("cluster:\n", "cluster:\n  auto-balance: true\n"));
    cluster.pacer.advance(Duration.ofMinutes(6));
    assertEndsWith(other, home);
    migrate(DB, other);
    cluster.pacer.advance(Duration.ofMinutes(6));

    assertEndsWith(other, other);
    assertThat(jobs(JobKind.BALANCE_VMS)).hasSize(1);
  }

  private static Blueprint withTwoVolumes(Blueprint random) {
    Blueprint small = VolumeJobsTest.small(random);
    List<Blueprint.Duty> duties = new ArrayList<>(small.duties());
    duties.add(new Blueprint.Duty("db-disk", "db-disk", Blueprint.Spread.PAIR));
    return new Blueprint(
        small.nodes(), small.yaml(), small.definitions(), duties, List.of(), small.hardware());
  }

  private void drain() {
    standby(home, true);
    cluster.await("the standby", () -> runs(WEB, other) && runs(DB, other));
    cluster.pacer.advance(Duration.ofSeconds(30));
  }

  private void assertEndsWith(Machine web, Machine db) {
    cluster.await(
        "the end of the return",
        () ->
            hasLeader()
                && cluster.record().activeJobs().findAny().isEmpty()
                && VmMarks.HOME.on(home.name(), cluster.record().attributes()).isEmpty());
    cluster.pacer.advance(Duration.ofMinutes(1));
    assertThat(List.of(runs(WEB, web), runs(DB, db)))
        .as(() ->
            String.join(
                "\n",
                cluster.record().history().reversed().stream().map(HistoryEvent::text).toList()))
        .containsOnly(true);
    assertThat(operations).doesNotContain("start web", "start db");
    assertThat(cluster.record().overrides()).isEmpty();
    assertThat(cluster.record().operations()).isEmpty();
  }

  private boolean hasLeader() {
    return cluster.health.leader().isPresent();
  }

  private static boolean runs(ResourceId vm, Machine server) {
    return server.instance(vm.value()).isUp();
  }

  private List<Job> jobs(JobKind kind) {
    return cluster.record().jobs().stream().filter(job -> job.plan().kind() == kind).toList();
  }

  /** The simulator has no background task for the forecast. */
  private List<Code> advice() {
    ApiView view = cluster.leader().core().apiView();
    return ClusterVerdict.status(view, MoveForecast.of(view, Scheduler::decide))
        .protection()
        .orElseThrow()
        .advice()
        .stream()
        .map(VerdictReason::code)
        .toList();
  }

  private String yaml() {
    return cluster.record().revision().orElseThrow().yaml();
  }

  private void configure(String yaml) {
    var reply = VmJobsTest.apply(cluster, yaml);
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
  }

  private void migrate(ResourceId vm, Machine to) {
    order(new Order.MigrateOrder(vm, Optional.of(to.name()), Optional.empty(), ""));
    cluster.await("the migration", () -> runs(vm, to));
    cluster.pacer.advance(Duration.ofSeconds(30));
  }

  private void setRole(ResourceId vm, Role role) {
    order(new Order.TargetRoleOrder(vm, role, Optional.empty(), ""));
  }

  private void standby(Machine server, boolean on) {
    order(new Order.StandbyOrder(server.name(), on, Optional.empty(), ""));
  }

  private void order(Order order) {
    var reply = cluster.ask(Endpoints.ORDER, new OrderRequest(order));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
  }
}
