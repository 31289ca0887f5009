package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.ledger.DiskWrite;
import ha.model.Turns;
import ha.model.ledger.LedgerEntry;
import ha.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests invariants for events at any moment. The scenarios cover specific moments. */
@Slow
final class RandomTimingTest {
  /** An isolated node declares no peer lost, in whatever order the links return. */
  @Test
  void noNodeIsDeclaredLostAfterAnOutageOfAllLinks() {
    for (int seed = 0; seed < 200; seed++) {
      World flapping = new World(seed, Set.of(), "alice", "bob", "carol");
      flapping.startAll();
      flapping.run(Duration.ofSeconds(3));
      flapping.cutBoth("alice", "bob");
      flapping.cutBoth("alice", "carol");
      flapping.cutBoth("bob", "carol");
      flapping.run(Duration.ofMillis(500 + 10L * seed));
      flapping.heal("alice", seed % 2 == 0 ? "bob" : "carol");
      boolean ofAll = seed >= 40;
      flapping.run(Duration.ofMillis(ofAll ? seed % 7 * 60L : 0));
      flapping.healAll();
      assertThat(flapping.runUntil(() -> flapping.together(flapping.all()), Duration.ofSeconds(5)))
          .as("seed " + seed + "\n" + flapping.picture())
          .isPresent();
      for (Host host : flapping.all()) {
        assertThat(host.all(AgreementEffect.Committed.class))
            .as("seed " + seed)
            .noneMatch(one -> one.entry() instanceof LedgerEntry.NodeLost);
      }
    }
  }

  /** Without its acknowledgment, a node reports its peer as lost and waits for the timeout. */
  @Test
  void theLastNodeAcknowledgesAShutdownWithoutAFurtherHeartbeat() {
    for (int seed = 0; seed < 20; seed++) {
      World two = runningPair(seed);
      Host last = two.host("alice");
      Host first = two.host("bob");
      first.event(new AgreementEvent.LeaveRequested());
      assertThat(two.runUntil(() -> last.view().lastMan().isPresent(), Duration.ofSeconds(1)))
          .isPresent();
      two.cut("bob", "alice");
      two.run(Duration.ofMillis(50));
      last.event(new AgreementEvent.LeaveRequested());
      two.run(Duration.ofSeconds(5));

      assertThat(first.all(AgreementEffect.PeerLost.class)).as("seed " + seed).isEmpty();
      assertThat(first.all(AgreementEffect.Left.class))
          .containsExactly(
              new AgreementEffect.Left(true, "the other nodes acknowledged the shutdown"));
    }
  }

  @Test
  void noNodeOfAPairWaitsForTheOtherWhenBothShutDown() {
    for (int seed = 0; seed < 200; seed++) {
      World two = runningPair(seed);
      two.host(seed % 2 == 0 ? "alice" : "bob").event(new AgreementEvent.LeaveRequested());
      two.run(Duration.ofMillis(seed / 2));
      two.host(seed % 2 == 0 ? "bob" : "alice").event(new AgreementEvent.LeaveRequested());
      two.run(Duration.ofMillis(900));

      for (Host host : two.all()) {
        assertThat(host.all(AgreementEffect.Left.class))
            .as("seed " + seed + "\n" + two.picture())
            .singleElement()
            .matches(left -> left.recorded() || wroteLastManRecord(host));
      }
      assertThat(two.violations).isEmpty();
    }
  }

  @Test
  void survivorRecordsALongWaitForFencing() {
    for (int seconds : new int[] {0, 12, 60}) {
      World two = runningPair(seconds);
      Host survivor = two.host("alice");
      survivor.fencingWorks = false;
      two.host("bob").crash();
      two.run(Duration.ofSeconds(seconds));
      survivor.fencingWorks = true;
      assertThat(two.runUntil(() -> survivor.view().lastMan().isPresent(), Duration.ofMinutes(2)))
          .isPresent();
      assertThat(
              survivor
                  .view()
                  .lastMan()
                  .orElseThrow()
                  .how()
                  .contains("; the node had been unreachable for "))
          .as("fencing failed for %d s", seconds)
          .isEqualTo(seconds > 0);
    }
  }

  /** No other node can do it, and no log entry could have been committed. */
  @Test
  void nodeThatDiedWhileFencingPowersOnItsPeerAfterARestart() {
    for (int seed = 0; seed < 20; seed++) {
      World two = runningPair(seed);
      Host first = two.host("alice");
      Host second = two.host("bob");
      second.crash();
      assertThat(two.runUntil(() -> !second.powered, Duration.ofSeconds(5))).isPresent();
      first.crash();
      two.run(Duration.ofSeconds(2));
      first.start();
      assertThat(two.runUntil(() -> two.together(two.all()), Turns.LATENESS.plusSeconds(10)))
          .as("seed " + seed + "\n" + two.picture())
          .isPresent();
      assertThat(first.all(AgreementEffect.RestorePeer.class))
          .as("after 1 s, and once more while the power-off may be pending")
          .hasSize(2);
      assertThat(two.violations).isEmpty();

      // No power-on is pending once both have rejoined and no late power-off is possible.
      two.run(Turns.LATENESS.plusSeconds(1));
      second.powerOff();
      first.crash();
      first.effects.clear();
      first.start();
      two.run(Duration.ofSeconds(10));
      assertThat(first.all(AgreementEffect.RestorePeer.class)).isEmpty();
    }
  }

  /** The duration of a failed attempt depends on the device, so both retries could coincide. */
  @Test
  void oneOfTwoNodesSurvivesIfBothDevicesFailAtFirst() {
    for (int tenths = 0; tenths < 40; tenths++) {
      World two = runningPair(tenths);
      Host first = two.host("alice");
      Host second = two.host("bob");
      two.run(Duration.ofSeconds(1));
      Host ahead = first.rank == 0 ? first : second;
      two.all().forEach(host -> host.fencingWorks = false);
      two.all().forEach(host -> host.failsAfter = Duration.ofSeconds(1));
      ahead.failsAfter = Duration.ofSeconds(1).plusMillis(100L * tenths);
      two.cutBoth("alice", "bob");
      two.run(Duration.ofSeconds(6));
      two.all().forEach(host -> host.fencingWorks = true);
      assertThat(
              two.runUntil(
                  () -> two.together(List.of(first)) || two.together(List.of(second)),
                  Duration.ofSeconds(20)))
          .as("tenths " + tenths + "\n" + two.picture())
          .isPresent();
      two.run(Duration.ofSeconds(1));
      assertThat(first.powered || second.powered).as("tenths " + tenths).isTrue();
      assertThat(two.violations).isEmpty();
    }
  }

  /**
   * A promise contains its sender's rank at that time, which can change before the term opens.
   * Regression: both nodes then had the same rank, and fenced each other at every split.
   */
  @Test
  void fenceRanksStayDistinctIfTheyChangeWhileATermOpens() {
    for (int moment = 0; moment < 60; moment++) {
      World other = new World(moment, Set.of(), "alice", "bob");
      Host leader = other.host("alice");
      Host follower = other.host("bob");
      other.startAll();
      assertThat(other.runUntil(() -> other.together(other.all()), Duration.ofSeconds(5)))
          .isPresent();
      follower.event(new AgreementEvent.FencePriorityChanged(1));
      other.run(Duration.ofSeconds(1));

      Duration longerThanALease = other.settings.lease().plusMillis(20);
      leader.pause(longerThanALease);
      other.run(longerThanALease);
      other.run(Duration.ofMillis(moment / 4));
      leader.event(new AgreementEvent.FencePriorityChanged(2));
      other.run(Duration.ofSeconds(1));

      assertThat(other.together(other.all())).as(other.picture()).isTrue();
      assertThat(leader.rank).as("at moment " + moment).isNotEqualTo(follower.rank);
    }
  }

  @Test
  void aBadStateDiskIsOnRecordAsTheReasonForTheLoss() {
    for (String names : new String[] {"alice bob", "alice bob carol"}) {
      World cluster = new World(1, Set.of(), names.split(" ", -1));
      Host alice = cluster.host("alice");
      cluster.startAll();
      cluster.run(Duration.ofSeconds(3));
      cluster.host("bob").disk.setFull(true);
      alice.append("a change");
      cluster.run(Duration.ofSeconds(30));

      assertThat(alice.all(AgreementEffect.Committed.class))
          .as(names)
          .anyMatch(one ->
              one.entry() instanceof LedgerEntry.NodeLost lost
                  && lost.how().equals(FailureDetector.BAD_DISK));
    }
  }

  private static World runningPair(int seed) {
    World two = new World(seed, Set.of(), "alice", "bob");
    two.startAll();
    assertThat(two.runUntil(() -> two.together(two.all()), Duration.ofSeconds(5))).isPresent();
    return two;
  }

  private static boolean wroteLastManRecord(Host host) {
    return host.all(AgreementEffect.Persist.class).stream()
        .anyMatch(persist ->
            persist.write() instanceof DiskWrite.SaveMeta save
                && save.meta().lastMan().isPresent());
  }
}
