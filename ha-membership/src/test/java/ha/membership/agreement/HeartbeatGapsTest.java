package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import ha.model.detection.Silence;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the heartbeat gaps that are reported to the leader. Alice leads at first. */
final class HeartbeatGapsTest {
  private final World world = new World(5, Set.of(), "alice", "bob", "carol");

  @BeforeEach
  void form() {
    world.json = true;
    world.startAll();
    world.run(Duration.ofSeconds(2));
  }

  private List<Silence> told() {
    world.healAll();
    world.run(Duration.ofSeconds(3));
    assertThat(world.violations).isEmpty();
    return world.all().stream()
        .flatMap(host -> host.all(AgreementEffect.GapsMeasured.class).stream())
        .flatMap(ended -> ended.silences().stream())
        .toList();
  }

  private void isolate(String node, long millis) {
    world.all().forEach(other -> world.cutBoth(node, other.name.value()));
    world.run(Duration.ofMillis(millis));
  }

  private void assertTold(String node, Silence.Kind kind, long millis) {
    assertThat(told())
        .anyMatch(one -> one.node().value().equals(node) && one.kind() == kind)
        .allSatisfy(one -> assertThat(one.length().toMillis()).isBetween(millis, millis + 400));
  }

  @Test
  void steadyHeartbeatsReportNoGap() {
    world.run(Duration.ofSeconds(20));
    assertThat(told()).isEmpty();
  }

  @Test
  void shortPartitionIsReportedAsAGap() {
    isolate("carol", 500);
    assertTold("carol", Silence.Kind.UNHEARD, 500);
  }

  @Test
  void gapOfALostMemberIsReported() {
    isolate("carol", 3000);
    assertTold("carol", Silence.Kind.LOST, 3000);
  }

  @Test
  void gapOfALostLeaderIsReported() {
    isolate("alice", 3000);
    assertTold("alice", Silence.Kind.LOST, 3000);
  }

  @Test
  void nextIncarnationReportsThePause() {
    world.host("carol").pause(Duration.ofSeconds(2));
    world.run(Duration.ofSeconds(2));
    assertTold("carol", Silence.Kind.PAUSED, 2000);
  }

  /** A resuming node sees its peers return one by one, and reports an incomplete view meanwhile. */
  @Test
  void pauseBetweenLeaseAndDetectionTimeoutLosesNoNode() {
    ClusterSettings patient = world.settings.with(Duration.ofSeconds(3), Duration.ofMillis(800));
    world.all().forEach(host -> host.event(new AgreementEvent.SettingsChanged(patient)));
    for (int round = 0; round < 8; round++) {
      world.host(round % 2 == 0 ? "bob" : "carol").pause(Duration.ofMillis(1000 + 13L * round));
      world.run(Duration.ofSeconds(4));
    }
    assertThat(world.committed.values()).noneMatch(entry -> entry.contains("NodeLost"));
    assertThat(world.together(world.all())).isTrue();
  }

  @Test
  void powerLossIsNotReportedAsAGap() {
    world.host("carol").powerOff();
    world.run(Duration.ofSeconds(3));
    world.host("carol").start();
    assertThat(told()).isEmpty();
  }

  @Test
  void packetLossIsReported() {
    world.loss = 0.05;
    world.run(Duration.ofSeconds(20));
    assertThat(told()).anyMatch(one -> one.kind() == Silence.Kind.LOSSY);
  }

  /** Some heartbeats go only to other peers, and the leader must not count them as lost. */
  @Test
  void lateHeartbeatsInALargeClusterAreNotCountedAsLost() {
    World many = new World(5, Set.of(), "a", "b", "c", "d", "e", "f", "g");
    many.startAll();
    many.run(Duration.ofSeconds(2));
    for (int i = 0; i < 30; i++) {
      many.host("g").pause(Duration.ofMillis(200));
      many.run(Duration.ofMillis(330));
    }
    assertThat(many.host("a").all(AgreementEffect.GapsMeasured.class))
        .flatMap(AgreementEffect.GapsMeasured::silences)
        .noneMatch(one -> one.kind() == Silence.Kind.LOSSY);

    many.loss = 0.1;
    many.run(Duration.ofSeconds(8));
    assertThat(many.host("a").all(AgreementEffect.GapsMeasured.class))
        .flatMap(AgreementEffect.GapsMeasured::silences)
        .anyMatch(one -> one.kind() == Silence.Kind.LOSSY);
  }
}
