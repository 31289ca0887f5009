package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.e2e.history.Happening;
import ha.e2e.history.Happening.Kind;
import ha.testing.NeedsRoot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * All links of one node, or of all nodes, fail repeatedly. A node may be fenced while it is
 * unreachable, but not after it has returned. {@code -De2e.flaps=50} sets the number of outages;
 * {@code lab/flaps} runs that in a network namespace.
 */
@Isolated("who is back in time decides who lives")
@NeedsRoot
class FlapTest {
  private static final int FLAPS = Integer.getInteger("e2e.flaps", 3);
  private static final Duration SHORTEST = Duration.ofMillis(500);
  private static final Duration LONGEST = Duration.ofSeconds(5);

  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3);

  /**
   * One outage.
   *
   * @param of the node whose links were down; empty for all nodes
   * @param away the duration
   */
  private record Flap(Optional<String> of, Duration away, int offWhileAway, int offAfterwards) {}

  @BeforeAll
  static void canBeTried() {
    Cuts.need();
  }

  @Test
  void nodeThatHasReturnedIsNotPoweredOff(TestCluster cluster) {
    List<Flap> flaps = new ArrayList<>();
    try (Cuts cuts = Cuts.none(cluster.site())) {
      for (int i = 0; i < FLAPS; i++) {
        Duration range = LONGEST.minus(SHORTEST);
        // Alternate short and long outages, so that each kind gets all durations.
        int part = i % 2 == 0 ? i : FLAPS - i;
        Duration away = SHORTEST.plus(range.multipliedBy(part).dividedBy(Math.max(1, FLAPS - 1)));
        Optional<String> of =
            i % 3 == 0 ? Optional.of(cluster.nodes().get(i / 3 % 3).name()) : Optional.empty();
        flaps.add(flap(cluster, cuts, of, away));
      }
    }
    report(flaps);
    assertThat(flaps).allMatch(flap -> flap.offAfterwards() == 0);
  }

  private static Flap flap(TestCluster cluster, Cuts cuts, Optional<String> of, Duration away) {
    long from = System.nanoTime();
    of.ifPresentOrElse(cuts::around, cuts::everywhere);
    TestCluster.letPass(away);
    cuts.heal();
    // The node is reachable again after one heartbeat in each direction.
    long back = System.nanoTime() + Site.HEARTBEAT.multipliedBy(2).toNanos();
    cluster.awaitWhole();
    return new Flap(of, away, offs(cluster, from, back), offs(cluster, back, System.nanoTime()));
  }

  private static int offs(TestCluster cluster, long from, long until) {
    return (int)
        cluster.history().stream()
            .filter(h -> h.kind() == Kind.OFF_BEGIN)
            .map(Happening::nanos)
            .filter(nanos -> nanos >= from && nanos < until)
            .count();
  }

  private static void report(List<Flap> flaps) {
    System.out.println(
        "| links away | for | flaps | nodes fenced while away | after they were back |\n"
            + "|---|---|---|---|---|");
    for (boolean one : new boolean[] {false, true}) {
      for (boolean isLong : new boolean[] {false, true}) {
        List<Flap> some =
            flaps.stream()
                .filter(f -> f.of().isPresent() == one)
                .filter(f -> f.away().compareTo(Site.DETECTION) >= 0 == isLong)
                .toList();
        if (!some.isEmpty()) {
          System.out.printf(
              "| of %s | %s to %s ms | %d | %d | %d |%n",
              one ? "one node" : "all nodes",
              some.stream().map(f -> f.away().toMillis()).min(Long::compare).orElseThrow(),
              some.stream().map(f -> f.away().toMillis()).max(Long::compare).orElseThrow(),
              some.size(),
              some.stream().mapToInt(Flap::offWhileAway).sum(),
              some.stream().mapToInt(Flap::offAfterwards).sum());
        }
      }
    }
  }
}
