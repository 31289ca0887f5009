package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Replica;
import ha.api.ReplicaProblems;
import ha.api.RequestError;
import ha.core.api.view.QuorumProblems;
import ha.core.api.view.TakeoverProblems;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.model.yaml.syntax.YamlEdit;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Hardware;
import ha.simulation.oracle.Violation;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.Weakness;
import ha.simulation.world.World;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two nodes that cannot fence each other, with the default timeouts. */
@Slow
final class TakeoverWindowTest {
  private static final String YAML =
      """
      cluster: {name: simulated, takeover-window: WINDOW}
      nodes:
        alice: {links: [10.0.0.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/bmc}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bmc}
      resources: {}
      """;

  private static final class TakeoverScene implements AutoCloseable {
    final Simulation simulation;
    final World world;
    final TakeoverRun faults;
    final ReplicaServer active;
    final ReplicaServer idle;

    TakeoverScene(String window, Variant variant) {
      simulation =
          new Simulation(
              new Simulation.Order(1, 2, false, variant, false, Optional.empty(), RunKind.VOLUME),
              _ -> Blueprint.of(YAML.replace("WINDOW", window), List.of(), Hardware.PLAIN));
      assertThat(simulation.runOutage()).isEmpty();
      world = simulation.world();
      faults = simulation.takeover();
      pass(3);
      active = faults.server(true);
      idle = faults.server(false);
    }

    void pass(int seconds) {
      simulation.pacer().advance(Duration.ofSeconds(seconds));
    }

    void splitBeyondWindow() {
      faults.split();
      pass(52);
      assertThat(writes(active)).isTrue();
    }

    ApiReply call(ReplicaServer server, Endpoint<?, ?> endpoint, String body) {
      List<ApiReply> replies = new ArrayList<>();
      ApiCall call = ApiCall.to(endpoint, body, "root@" + server.machine());
      server.machine().daemon().orElseThrow().call(call, replies::add);
      do {
        pass(1);
      } while (replies.isEmpty() && violation().isEmpty());
      return replies.getFirst();
    }

    <A> A ask(ReplicaServer server, Endpoint<?, A> endpoint) {
      return call(server, endpoint, "").read(endpoint.answer());
    }

    ApiReply confirmActiveOff(boolean acceptsLoss) {
      world.observer().vouched(active.machine());
      Order order =
          new Order.FenceConfirmOrder(active.machine().name(), "burnt", Optional.of(acceptsLoss));
      return call(idle, Endpoints.ORDER, Json.text(new OrderRequest(order)));
    }

    Optional<Violation> violation() {
      return simulation.pacer().verdict().violation();
    }

    void assertRecovers() {
      simulation.repair();
      assertThat(violation()).isEmpty();
    }

    @Override
    public void close() {
      world.close();
    }
  }

  private static boolean writes(ReplicaServer server) {
    return server.isOpen() && server.replica().read().isPresent();
  }

  @Test
  void writesResumeAfterTheIdleServerHasLostItsMains() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      long boot = scene.active.machine().powerNumber();
      scene.faults.loseMains(scene.idle.machine());
      scene.pass(42);
      assertThat(scene.ask(scene.active, Endpoints.STATUS).problems().getFirst())
          .matches(problem -> problem.is(ReplicaProblems.WritesFrozen.class));
      assertThat(scene.ask(scene.active, Endpoints.OUTAGES).outages())
          .anyMatch(item -> item.outage().frozen() && item.outage().ongoing());
      assertThat(writes(scene.active)).isFalse();

      scene.pass(6);
      assertThat(writes(scene.active)).isTrue();
      scene.pass(2);
      ClusterStatus status = scene.ask(scene.active, Endpoints.STATUS);
      assertThat(status.down()).isEmpty();
      assertThat(status.problems()).anyMatch(p -> p.is(TakeoverProblems.ContinuingAlone.class));
      assertThat(scene.ask(scene.active, Endpoints.OUTAGES).outages())
          .anyMatch(item -> item.outage().frozen())
          .noneMatch(item -> item.outage().ongoing());
      assertThat(Replica.all(scene.ask(scene.active, Endpoints.ATTRIBUTES)).values())
          .singleElement()
          .matches(sides -> sides.stream().noneMatch(Replica::isInSync));

      scene.active.machine().killDaemon(Duration.ofSeconds(1));
      scene.pass(10);
      assertThat(writes(scene.active)).isTrue();
      scene.assertRecovers();
      assertThat(scene.active.machine().powerNumber()).isEqualTo(boot);
    }
  }

  @Test
  void withoutTheOptionWritesWaitForFencing() {
    try (var scene = new TakeoverScene("0s", Variant.SOUND)) {
      scene.faults.loseMains(scene.idle.machine());
      scene.pass(60);
      assertThat(writes(scene.active)).isFalse();
    }
  }

  @Test
  void theStatusWarnsOfFrozenWritesInMaintenanceMode() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      Order order =
          new Order.MaintenanceOrder(
              Optional.empty(), Optional.empty(), true, Optional.empty(), "");
      scene.call(scene.active, Endpoints.ORDER, Json.text(new OrderRequest(order)));
      scene.pass(3);
      scene.faults.loseMains(scene.idle.machine());
      scene.pass(60);
      assertThat(writes(scene.active)).isFalse();
      assertThat(scene.ask(scene.active, Endpoints.STATUS).problems())
          .filteredOn(problem -> problem.is(QuorumProblems.FencingNotPossible.class))
          .singleElement()
          .matches(problem -> problem.next().contains("DRBD suspends the writes to"));

      Order off = new Order.FenceConfirmOrder(scene.idle.machine().name(), "", Optional.empty());
      scene.world.observer().vouched(scene.idle.machine());
      scene.call(scene.active, Endpoints.ORDER, Json.text(new OrderRequest(off)));
      scene.pass(10);
      assertThat(writes(scene.active)).isTrue();
    }
  }

  @Test
  void aLateBmcCausesNoPowerOffAndNoTakeover() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      scene.splitBeyondWindow();
      scene.active.machine().bmc().heal();
      scene.pass(70);
      assertThat(writes(scene.active)).isTrue();

      scene.active.machine().powerOff("lost");
      scene.pass(40);
      assertThat(scene.active.machine().isPowered()).isTrue();
      scene.active.machine().powerOff("for repair");
      scene.pass(40);
      assertThat(scene.active.machine().isPowered()).isFalse();
      assertThat(scene.idle.replica().isPrimary()).isFalse();
      scene.assertRecovers();
    }
  }

  /** The idle server gets rank 0, as one of two active servers has it. */
  @Test
  void rankZeroFencesInTheSpareTurnAfterItHasMissedItsOwn() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      var core = scene.idle.machine().daemon().orElseThrow().core();
      String job =
          "{agent: dummy, with: {service: job}, priority: 1000, only-on: [%s]}"
              .formatted(scene.idle.machine());
      String yaml =
          YamlEdit.add(
              core.controller().record().revision().orElseThrow().yaml(), "resources", "job", job);
      scene.call(
          scene.idle,
          Endpoints.APPLY,
          Json.text(new ApplyRequest("test", yaml, false, Optional.empty(), "")));
      scene.pass(5);
      assertThat(scene.idle.machine().instance("job").isUp()).isTrue();

      scene.faults.split();
      scene.pass(20);
      scene.active.machine().bmc().heal();
      scene.pass(25);
      assertThat(writes(scene.idle)).isTrue();
      assertThat(scene.violation()).isEmpty();
    }
  }

  @Test
  void aRightThatNeverExpiresLosesWrites() {
    Variant broken = Variant.named(Weakness.TAKEOVER_NEVER_EXPIRES.name()).orElseThrow();
    try (var scene = new TakeoverScene("45s", broken)) {
      scene.splitBeyondWindow();
      scene.active.machine().bmc().heal();
      scene.pass(120);
      assertThat(scene.violation().map(Violation::rule)).contains("S15");
    }
  }

  @Test
  void theMergeMarksTheStaleReplicaBeforeItsNodeGetsALease() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      scene.splitBeyondWindow();
      scene.active.machine().killDaemon(Duration.ofSeconds(1));
      scene.world.network().heal();
      var core = scene.idle.machine().daemon().orElseThrow().core();
      for (int i = 0; i < 60_000 && core.controller().leader().isEmpty(); i++) {
        scene.simulation.pacer().advance(Duration.ofMillis(1));
      }
      scene.active.machine().breakDown();
      scene.active.machine().bmc().heal();
      scene.pass(40);
      assertThat(core.controller().isLeading()).isTrue();
      assertThat(scene.idle.replica().isPrimary()).isFalse();
      scene.assertRecovers();
    }
  }

  @Test
  void aLateConfirmationMustAcceptTheLoss() {
    try (var scene = new TakeoverScene("45s", Variant.SOUND)) {
      scene.faults.loseMains(scene.active.machine());
      scene.pass(50);
      assertThat(scene.ask(scene.idle, Endpoints.STATUS).problems())
          .anyMatch(p -> p.is(TakeoverProblems.TakeoverExpired.class));
      ApiError refusal = scene.confirmActiveOff(false).read(ApiError.class);
      assertThat(refusal.is(RequestError.DATA_LOSS_NOT_ACCEPTED)).isTrue();
      assertThat(refusal.message()).containsPattern("since \\d{4}-.*Z");

      assertThat(scene.confirmActiveOff(true).succeeded()).isTrue();
      scene.pass(20);
      assertThat(writes(scene.idle)).isTrue();
      scene.assertRecovers();
    }
  }
}
