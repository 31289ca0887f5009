package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Formats;
import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** With {@code detection: 5s}, the lease is 800 ms until every node is upgraded, and 4 s then. */
final class LeaseUpgradeTest {
  private static final Build FORMAT_4 = Build.of("1").limitedTo(Formats.AUTOMATIC_LEASE - 1);

  private final World world =
      new World(
          5,
          Set.of(),
          ClusterSettings.of("test", key -> Optional.of("5s").filter(_ -> key.equals("detection"))),
          World.electorate("alice", "bob", "carol"));
  private final Host alice = world.host("alice");
  private final Host bob = world.host("bob");
  private final Host carol = world.host("carol");

  private void startWithCarolInFormat4() {
    carol.build = FORMAT_4;
    world.startAll();
    awaitAll();
  }

  private void awaitAll() {
    assertThat(world.runUntil(() -> world.together(world.all()), Duration.ofSeconds(30)))
        .as(world.picture())
        .isPresent();
    world.run(Duration.ofSeconds(1));
  }

  private void upgradeCarol() {
    carol.event(new AgreementEvent.LeaveRequested());
    assertThat(world.runUntil(() -> !carol.running(), Duration.ofSeconds(5))).isPresent();
    carol.build = Host.NEW;
    carol.start();
  }

  private void isolate(Host host) {
    world.all().forEach(other -> world.cutBoth(host.name.value(), other.name.value()));
  }

  /** How long the leader may act after it was cut off. */
  private Duration measuredLease() {
    Host leader = world.leader().orElseThrow();
    isolate(leader);
    return world.runUntil(() -> !leader.mayAct(), Duration.ofSeconds(10)).orElseThrow();
  }

  @Test
  void aMixedClusterKeepsTheOldLease() {
    startWithCarolInFormat4();
    world.all().forEach(host -> host.event(new AgreementEvent.SettingsChanged(world.settings)));
    world.run(Duration.ofSeconds(1));

    assertThat(measuredLease()).isBetween(Duration.ofMillis(500), Duration.ofMillis(850));
    assertThat(world.violations).isEmpty();
  }

  @Test
  void runningNodesUseTheNewLeaseWhenTheLastNodeIsUpgraded() {
    startWithCarolInFormat4();
    upgradeCarol();
    awaitAll();

    assertThat(measuredLease()).isBetween(Duration.ofMillis(3700), Duration.ofMillis(4050));
    world.run(Duration.ofSeconds(10));
    assertThat(world.leader()).isPresent();
    assertThat(world.violations).isEmpty();
  }

  /** The others restart as well, and may not know that the change was committed. */
  @Test
  void twoTermsNeverActTogetherIfTheLeaderIsCutOffDuringTheChange() {
    for (int millis = 0; millis <= 300; millis += 100) {
      LeaseUpgradeTest run = new LeaseUpgradeTest();
      run.cutOffAfterTheChange(Duration.ofMillis(millis));

      assertThat(run.world.violations).isEmpty();
      assertThat(run.world.leader()).as(run.world.picture()).isPresent();
    }
  }

  private void cutOffAfterTheChange(Duration delay) {
    startWithCarolInFormat4();
    world.watcher =
        (host, effect) -> {
          if (effect instanceof AgreementEffect.Committed one
              && one.entry() instanceof LedgerEntry.FormatRaised raised
              && raised.format() >= Formats.AUTOMATIC_LEASE) {
            world.watcher = (_, _) -> {};
            world.at(delay, () -> isolateAndRestartTheOthers(host));
          }
        };
    upgradeCarol();
    world.run(Duration.ofSeconds(30));
    assertThat(alice.view().build().needs()).isGreaterThanOrEqualTo(Formats.AUTOMATIC_LEASE);
  }

  private void isolateAndRestartTheOthers(Host leader) {
    isolate(leader);
    for (Host other : List.of(alice, bob, carol)) {
      if (!other.equals(leader)) {
        other.crash();
        other.start();
      }
    }
  }
}
