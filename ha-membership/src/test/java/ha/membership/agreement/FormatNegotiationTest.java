package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Daemons of different versions in one cluster. */
final class FormatNegotiationTest {
  private final World world = new World(5, Set.of(), "alice", "bob");
  private final Host alice = world.host("alice");
  private final Host bob = world.host("bob");

  @AfterEach
  void nothingForbiddenHappened() {
    assertThat(world.violations).isEmpty();
  }

  private void within(Duration longest, BooleanSupplier holds) {
    assertThat(world.runUntil(holds, longest)).as(world.picture()).isPresent();
  }

  private void formed(Build first, Build second) {
    alice.build = first;
    bob.build = second;
    world.startAll();
    within(Duration.ofSeconds(5), () -> world.together(world.all()));
  }

  private void leaves(Host host) {
    host.event(new AgreementEvent.LeaveRequested());
    within(Duration.ofSeconds(5), () -> !host.running());
  }

  private void replaced(Host host) {
    leaves(host);
    host.build = Host.NEW;
    host.start();
    within(Duration.ofSeconds(5), () -> world.together(world.all()));
  }

  private static int format(Host host) {
    return host.view().build().needs();
  }

  private static boolean raised(Host host) {
    return host.all(AgreementEffect.Committed.class).stream()
        .anyMatch(one ->
            one.entry() instanceof LedgerEntry.FormatRaised raised
                && raised.format() == Build.NEWEST);
  }

  @Test
  void newFormatIsNotUsedUntilTheLastDaemonIsUpgraded() {
    formed(Host.OLD, Host.OLD);
    replaced(alice);
    assertThat(format(alice)).isEqualTo(Build.OLDEST);
    assertThat(raised(alice)).isFalse();

    replaced(bob);

    within(Duration.ofSeconds(1), () -> raised(alice) && raised(bob));
    assertThat(format(alice)).isEqualTo(Build.NEWEST);
    assertThat(format(bob)).isEqualTo(Build.NEWEST);
  }

  /** The peer is offline, and may return with its old version. */
  @Test
  void formatIsNotRaisedWhileThePeerIsOffline() {
    formed(Host.NEW, Host.OLD);
    leaves(bob);
    within(Duration.ofSeconds(5), () -> alice.mayAct() && alice.view().members().size() == 1);
    assertThat(format(alice)).isEqualTo(Build.OLDEST);

    bob.start();
    within(Duration.ofSeconds(5), () -> world.together(world.all()));
  }

  @Test
  void outdatedDaemonIsRejectedAndBothSidesReportWhy() {
    formed(Host.NEW, Host.NEW);
    leaves(bob);
    bob.build = Host.OLD;

    bob.start();
    world.run(Duration.ofSeconds(10));

    assertThat(alice.mayAct()).as(world.picture()).isTrue();
    assertThat(bob.mayAct()).isFalse();
    assertThat(alice.said())
        .filteredOn(s ->
            s.contains("had 1 on bob is too old: it supports cluster state formats only up to 10"))
        .as("said once")
        .hasSize(1);
    assertThat(bob.view().waitsFor())
        .contains("had 1 on bob is too old", "up to 10", "stored state has format " + Build.NEWEST);
  }

  /** Its last-man record would let it lead, and write a log that it does not fully understand. */
  @Test
  void daemonThatIsTooOldForItsOwnLogDoesNotLead() {
    formed(Host.NEW, Host.NEW);
    leaves(bob);
    within(Duration.ofSeconds(5), () -> alice.mayAct() && alice.view().lastMan().isPresent());
    leaves(alice);
    alice.build = Host.OLD;

    alice.start();
    world.run(Duration.ofSeconds(10));

    assertThat(alice.mayAct()).isFalse();
    assertThat(alice.view().waitsFor())
        .contains("had 1 on alice is too old", "stored state has format " + Build.NEWEST);
  }

  @Test
  void newerDaemonAlsoReportsTheIncompatibility() {
    alice.build = Host.NEW;
    bob.build = new Build("9", 70, 90);
    world.startAll();
    world.run(Duration.ofSeconds(5));

    String why =
        "had 2 on alice is too old: it supports cluster state formats only up to "
            + Build.NEWEST
            + ", but had 9 on bob uses format 70";
    assertThat(alice.view().waitsFor()).endsWith(why);
    assertThat(bob.view().waitsFor()).endsWith(why);
  }

  /** The new daemons have a majority, but their first term would exclude and fence the old one. */
  @Test
  void aPartialColdUpgradeWaitsForTheOldDaemon() {
    World three = new World(5, Set.of(), "alice", "bob", "carol");
    three.all().forEach(host -> host.build = new Build("1.1", 0, Build.OLDEST - 1));
    three.startAll();
    assertThat(three.runUntil(() -> three.together(three.all()), Duration.ofSeconds(5)))
        .isPresent();
    three.all().forEach(Host::crash);
    three.host("alice").build = Host.NEW;
    three.host("bob").build = Host.NEW;

    three.startAll();
    three.run(Duration.ofSeconds(20));

    assertThat(three.all()).noneMatch(Host::mayAct);
    assertThat(three.host("alice").view().waitsFor()).contains("had 1.1 on carol is too old");

    three.host("carol").crash();
    three.host("carol").build = Host.NEW;
    three.host("carol").start();
    assertThat(three.runUntil(() -> three.together(three.all()), Duration.ofSeconds(10)))
        .isPresent();
    assertThat(three.violations).isEmpty();
  }

  /** Older daemons stored and sent no format number. */
  @Test
  void missingFormatNumberMeansFormatZero() {
    Incarnation incarnation = new Incarnation(1);
    AgreementConfig config =
        AgreementConfig.of(
            alice.name,
            Host.NEW,
            world.settings,
            world.seed,
            World.reader(),
            _ -> Optional.empty());
    Agreement fresh =
        new Agreement(
            config,
            incarnation,
            PersistentState.fresh(incarnation),
            World::report,
            new MonoTime(0));
    PeerMessage beat =
        fresh.step(new AgreementEvent.Tick(), new MonoTime(1), World.EPOCH).stream()
            .filter(AgreementEffect.Beat.class::isInstance)
            .map(effect -> ((AgreementEffect.Beat) effect).message())
            .findFirst()
            .orElseThrow();
    String older = Json.text(beat).replaceFirst(",\"build\":\\{[^}]*}", "");
    assertThat(older).doesNotContain("build");
    assertThat(((PeerMessage.Beat) Json.read(older, PeerMessage.class)).build()).isEmpty();

    String membership = Json.text(MembershipRecord.EMPTY).replaceFirst(",\"raised\":null", "");
    assertThat(membership).doesNotContain("raised");
    assertThat(Json.read(membership, MembershipRecord.class).format()).isZero();
  }
}
