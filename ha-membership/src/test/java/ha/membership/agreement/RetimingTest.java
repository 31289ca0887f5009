package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.DetectionBounds;
import ha.model.detection.Experience;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leader is cut off at the moment when it alone knows that the detection has changed. */
final class RetimingTest {
  private static World cutWhenChangedTo(Duration detection, String... nodes) {
    World world = new World(5, Set.of(), nodes);
    world.startAll();
    world.run(Duration.ofSeconds(2));
    Host leader = world.leader().orElseThrow();
    Duration former = world.settings.detection();
    Experience experience = new Experience(former, detection, List.of());
    LedgerEntry entry =
        new LedgerEntry.DetectionReviewed(World.EPOCH, experience, former, detection, "");
    AgreementEvent changed =
        new AgreementEvent.SettingsChanged(
            world.settings.with(detection, DetectionBounds.leaseOf(detection)));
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
  void itDoesNotActOnALeaseThatNobodyGave() {
    World world = cutWhenChangedTo(Duration.ofSeconds(5), "alice", "bob", "carol");
    assertThat(world.violations).isEmpty();
    assertThat(world.together(List.of(world.host("bob"), world.host("carol")))).isTrue();
  }

  /** Longer by one fence delay: by their ranks alone both would fence at the same moment. */
  @Test
  void ofTwoOneSurvives() {
    World world = cutWhenChangedTo(Duration.ofSeconds(2), "alice", "bob");
    assertThat(world.violations).isEmpty();
    assertThat(world.all()).filteredOn(host -> host.powered).hasSize(1);
  }
}
