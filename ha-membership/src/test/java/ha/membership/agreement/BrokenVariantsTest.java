package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Slow;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation detects each omitted rule within a few seeds. */
@Slow
final class BrokenVariantsTest {
  private static final int MAX_SEEDS = 120;

  /**
   * Carol is excluded although her heartbeats still reach the leader. She may act until her lease
   * expires.
   */
  @ParameterizedTest
  @CsvSource({"false", "true"})
  void excludedNodeHasNoLeaseWhenTheNewTermActs(boolean broken) {
    Set<Unsafe> rules = broken ? Set.of(Unsafe.SKIP_LEASE_WAIT) : Set.of();
    World world = new World(3, rules, "alice", "bob", "carol");
    world.delay = Duration.ofMillis(30);
    world.startAll();
    world.runUntil(() -> world.together(world.all()), Duration.ofSeconds(5));
    Host alice = world.host("alice");
    assertThat(world.leader()).contains(alice);
    long term = alice.view().term().number();
    world.cutBoth("bob", "carol");
    world.runUntil(() -> alice.view().term().number() > term, Duration.ofSeconds(5));
    world.cut("alice", "carol");
    world.run(Duration.ofSeconds(3));
    assertThat(!world.violations.isEmpty()).as("%s", world.violations).isEqualTo(broken);
    assertThat(broken || world.together(List.of(alice, world.host("bob")))).isTrue();
  }

  /** To save time, the search starts shortly before the first seed that detects the defect. */
  @ParameterizedTest
  @CsvSource({
    "IGNORE_LAST_MAN, 0",
    "KEEP_LAST_MAN, 0",
    "IGNORE_LEASE, 0",
    "COMMIT_ALONE, 0",
    "FENCE_WHEN_FRESH, 0",
    "WELCOME_THE_DEAD, 0",
  })
  void omittedSafetyRuleIsDetected(Unsafe rule, int first) {
    isNoticed(rule.name(), EnumSet.of(rule), world -> {}, first);
  }

  @Test
  void logHiddenFromTheNextLeaderIsDetected() {
    isNoticed("hidden ledgers", Set.of(), world -> world.hidesLedgers = true, 8);
  }

  @Test
  void simultaneousMutualFencingIsDetected() {
    isNoticed("no fence delay", Set.of(), world -> world.fencesAtOnce = true, 0);
  }

  @Test
  void takeoverWithoutAConfirmedFenceIsDetected() {
    isNoticed("fences unread", Set.of(), world -> world.fencesUnread = true, 0);
  }

  @Test
  void nodeThatCountsOnlyItselfIsDetected() {
    isNoticed("no quorum", Set.of(), world -> world.countsItself = true, 0);
  }

  private static void isNoticed(String rule, Set<Unsafe> out, Consumer<World> breaks, int first) {
    int caught = -1;
    for (int seed = first; caught < 0 && seed < first + MAX_SEEDS; seed++) {
      Chaos chaos = new Chaos(seed, out, false);
      breaks.accept(chaos.world);
      boolean wrong = chaos.run().isPresent() || chaos.world.bothFenced > 0;
      caught = wrong ? seed : -1;
    }
    assertThat(caught).as("seed that catches %s", rule).isNotNegative();
    System.out.println(rule + " caught by seed " + caught);
  }
}
