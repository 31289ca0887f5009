package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import ha.model.definition.DetectionBounds;
import ha.model.detection.Experience;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader is isolated when only it knows that the failure detection timeout has changed. */
final class DetectionChangeTest {
  private static World cutWhenChangedTo(Duration detection, String... nodes) {
    World world = new World(5, Set.of(), nodes);
    Duration former = world.settings.detection();
    Experience experience = new Experience(former, detection, List.of());
    return cutWhenCommitted(
        world,
        new LedgerEntry.DetectionReviewed(World.EPOCH, experience, former, detection, ""),
        world.settings.with(detection, DetectionBounds.leaseOf(detection)));
  }

  private static World cutWhenCommitted(World world, LedgerEntry entry, ClusterSettings next) {
    world.startAll();
    world.run(Duration.ofSeconds(2));
    Host leader = world.leader().orElseThrow();
    AgreementEvent changed = new AgreementEvent.SettingsChanged(next);
    world.watcher =
        (host, effect) -> {
          if (effect instanceof AgreementEffect.Committed one
              && one.entry().equals(entry)
              && host.equals(leader)) {
            world.all().forEach(other -> world.cutBoth(host.name.value(), other.name.value()));
            world.at(Duration.ZERO, () -> host.event(changed));
          }
        };
    leader.append("review", entry);
    world.run(Duration.ofSeconds(15));
    return world;
  }

  @Test
  void isolatedLeaderDoesNotUseTheLongerLease() {
    World world = cutWhenChangedTo(Duration.ofSeconds(5), "alice", "bob", "carol");
    assertThat(world.violations).isEmpty();
    assertThat(world.together(List.of(world.host("bob"), world.host("carol")))).isTrue();
  }

  /** The timeout grows by one fence delay, so the ranks alone would make both fence together. */
  @Test
  void oneOfTwoNodesSurvives() {
    World world = cutWhenChangedTo(Duration.ofSeconds(2), "alice", "bob");
    assertThat(world.violations).isEmpty();
    assertThat(world.all()).filteredOn(host -> host.powered).hasSize(1);
  }

  @Test
  void aChangeThatTheLeaderCouldNotCommitDoesNotDelayItsFence() {
    World world = new World(5, Set.of(), "alice", "bob");
    world.startAll();
    world.run(Duration.ofSeconds(2));
    Host leader = world.leader().orElseThrow();
    List<Duration> delays = new ArrayList<>();
    world.watcher =
        (host, effect) -> {
          if (effect instanceof AgreementEffect.FencePeer fence && host.equals(leader)) {
            delays.add(fence.delay());
          }
        };
    Duration former = world.settings.detection();
    Duration next = former.multipliedBy(2);
    Experience experience = new Experience(former, next, List.of());
    world.cutBoth("alice", "bob");
    leader.append(
        "review", new LedgerEntry.DetectionReviewed(World.EPOCH, experience, former, next, ""));
    world.run(Duration.ofSeconds(15));
    assertThat(delays.getFirst()).isLessThanOrEqualTo(world.settings.fenceDelay().multipliedBy(2));
    assertThat(world.all()).filteredOn(host -> host.powered).hasSize(1);
  }

  /** Otherwise both nodes would delay their fences after a split before the next heartbeat. */
  @Test
  void aNodeReportsAChangeImmediately() {
    World world = new World(5, Set.of(), written("1s 1s"), World.electorate("alice", "bob"));
    world.startAll();
    world.run(Duration.ofSeconds(2));
    Host alice = world.host("alice");
    List<AgreementEffect> effects =
        alice
            .agreement()
            .step(
                new AgreementEvent.SettingsChanged(written("2s 1s")),
                world.clock(alice),
                world.wall());
    assertThat(effects).anyMatch(AgreementEffect.Beat.class::isInstance);
  }

  /** Bob has missed a change to slower heartbeats, so his timeout expires between them. */
  @Test
  void aNodeWithOutdatedTimesDoesNotKeepTheMajorityWithoutALeader() {
    Map<String, String> slow = Map.of("heartbeat", "2s", "detection", "16s", "lease", "12s");
    World world =
        new World(
            5,
            Set.of(),
            ClusterSettings.of("test", key -> Optional.ofNullable(slow.get(key))),
            World.electorate("alice", "bob", "carol", "dave", "erin"));
    world.startAll();
    world.run(Duration.ofSeconds(10));
    world.all().forEach(Host::powerOff);
    List.of("alice", "bob", "carol", "erin").forEach(name -> world.host(name).start());
    world.host("bob").event(new AgreementEvent.SettingsChanged(written("1200ms 15s")));
    world.run(Duration.ofSeconds(90));
    assertThat(world.leader()).isPresent();
  }

  /** One node's lease ends between the other's heartbeats, and the majority needs both. */
  @ParameterizedTest
  @CsvSource({"alice, bob", "bob, alice"})
  void aNodeWithOutdatedTimesCanCompleteTheMajority(String outdated, String current) {
    Map<String, String> slow = Map.of("heartbeat", "4s", "detection", "32s", "lease", "24s");
    World world =
        new World(
            5,
            Set.of(),
            ClusterSettings.of("test", key -> Optional.ofNullable(slow.get(key))),
            World.electorate("alice", "bob", "carol"));
    world.startAll();
    world.run(Duration.ofSeconds(20));
    world.all().forEach(Host::powerOff);
    List.of(outdated, current).forEach(name -> world.host(name).start());
    world.host(outdated).event(new AgreementEvent.SettingsChanged(written("1s 15s")));

    world.run(Duration.ofMinutes(2));

    for (int second = 0; second < 10; second++) {
      world.run(Duration.ofSeconds(1));
      assertThat(world.together(List.of(world.host(outdated), world.host(current)))).isTrue();
    }
    assertThat(world.violations).isEmpty();
  }

  /** The peer has the entry in its log, but does not know its effect yet. */
  @ParameterizedTest
  @CsvSource({"1s 1s, 2s 1s", "2s 1s, 1s 1s", "1s 1s, 3s 1s", "3s 1s, 1s 1s", "1s 4s, 2s 1s"})
  void oneOfTwoNodesSurvivesAManualChange(String before, String after) {
    World world =
        cutWhenCommitted(
            new World(5, Set.of(), written(before), World.electorate("alice", "bob")),
            new LedgerEntry.Noted(World.EPOCH, "other times", Optional.empty(), Optional.empty()),
            written(after));
    assertThat(world.violations).isEmpty();
    assertThat(world.all()).filteredOn(host -> host.powered).hasSize(1);
  }

  /** Settings from a failure detection timeout and a fence delay. */
  private static ClusterSettings written(String times) {
    String[] both = times.split(" ");
    Map<String, String> keys = Map.of("detection", both[0], "fence-delay", both[1]);
    return ClusterSettings.of("test", key -> Optional.ofNullable(keys.get(key)));
  }
}
