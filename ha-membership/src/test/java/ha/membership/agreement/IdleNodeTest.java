package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An idle node does little work, but wakes up in time for events. */
final class IdleNodeTest {
  private static World formed(Map<String, String> times, String nodes) {
    ClusterSettings settings =
        ClusterSettings.of("test", key -> Optional.ofNullable(times.get(key)));
    World world = new World(5, Set.of(), settings, World.electorate(nodes.split(" ")));
    world.startAll();
    assertThat(world.runUntil(() -> world.together(world.all()), Duration.ofMinutes(1)))
        .isPresent();
    world.run(Duration.ofSeconds(2));
    return world;
  }

  @Test
  void idleModeEndsBeforeASilentMemberIsLost() {
    World world = formed(Map.of(), "alice bob carol");
    Host leader = world.leader().orElseThrow();
    assertThat(world.all()).allMatch(Host::isCalm);

    world.cutBoth("carol", "alice");
    world.cutBoth("carol", "bob");

    assertThat(world.runUntil(() -> !leader.isCalm(), Duration.ofSeconds(1))).isPresent();
    assertThat(leader.view().members()).hasSize(3);
    assertThat(world.host("carol").isCalm()).isFalse();
  }

  static IntStream momentsOfTwoBeats() {
    return IntStream.range(0, 20).map(step -> 50 * step);
  }

  @ParameterizedTest
  @MethodSource("momentsOfTwoBeats")
  @Slow
  void shorteningTheTimeoutDuringSlowHeartbeatsLosesNoNode(int millis) {
    World world = formed(Map.of("detection", "5s", "lease", "4s"), "a b c d e f g");
    Map<String, String> times = Map.of("detection", "600ms", "lease", "480ms");
    AgreementEvent shorter =
        new AgreementEvent.SettingsChanged(
            ClusterSettings.of("test", key -> Optional.ofNullable(times.get(key))));
    List<AgreementEffect> losses = new ArrayList<>();
    world.watcher =
        (_, effect) -> {
          if (effect instanceof AgreementEffect.PeerLost
              || (effect instanceof AgreementEffect.Committed one
                  && one.entry() instanceof LedgerEntry.NodeLost)) {
            losses.add(effect);
          }
        };
    world.run(Duration.ofMillis(millis));

    // The leader gets the new settings first, and the others when they next wake up.
    long later = 0;
    for (Host host : world.all()) {
      world.at(Duration.ofMillis(later), () -> host.event(shorter));
      later += 80;
    }
    world.run(Duration.ofSeconds(15));

    assertThat(losses).isEmpty();
    assertThat(world.together(world.all())).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "a b c d e f, 5s, 4s, 2",
    "a b c d e f, 5s, 800ms, 10",
    "a b c d e f, 60s, 48s, 2",
    "a b c d e, 5s, 4s, 10"
  })
  void largeClusterSendsHeartbeatsAsRarelyAsTheLeaseAllows(
      String nodes, String detection, String lease, int perSecond) {
    World world = formed(Map.of("detection", detection, "lease", lease), nodes);
    Host leader = world.leader().orElseThrow();
    AtomicInteger beats = new AtomicInteger();
    world.watcher =
        (host, effect) -> {
          if (host.equals(leader)
              && effect instanceof AgreementEffect.Beat beat
              && beat.isFor(world.host("e").name)) {
            beats.incrementAndGet();
          }
        };

    world.run(Duration.ofSeconds(10));

    assertThat(beats.get()).isBetween(8 * perSecond, 10 * perSecond + 1);
    assertThat(world.together(List.copyOf(world.all()))).isTrue();
  }
}
