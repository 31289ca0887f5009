package ha.daemon.selffence;

import ha.core.WatchdogPromise;
import ha.core.controller.event.CoreEvent;
import ha.core.identity.RequestedFenceTest;
import ha.core.identity.WatchdogEvidence;
import ha.daemon.selffence.WatchdogTrial.TrialState;
import ha.fencing.FenceTopology;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the watchdog really resets this host, and resets the host if it does not. Used
 * by the loop's thread.
 *
 * <p>A daemon that expects a reset saves a {@link WatchdogTrial}. The next daemon compares the boot
 * IDs, and publishes the result as {@link WatchdogEvidence}.
 */
public final class WatchdogVerifier {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration RESEND = Duration.ofSeconds(2);

  /** A test normally ends the daemon much sooner, when the cluster has confirmed the fence. */
  private static final Duration LONGEST_TEST = Duration.ofMinutes(3);

  private final NodeName self;
  private final WatchdogHost host;
  private final Consumer<CoreEvent> loop;

  /** An earlier daemon's trial, until its result is in the cluster state. */
  private Optional<WatchdogTrial> earlier;

  private Optional<String> earlierResult = Optional.empty();
  private Optional<WatchdogTrial> own = Optional.empty();
  private Optional<String> armed = Optional.empty();
  private Optional<MonoTime> started = Optional.empty();
  private Optional<MonoTime> published = Optional.empty();
  private boolean tested;
  private boolean resetting;
  private boolean left;

  /**
   * This node's view of the cluster.
   *
   * @param member whether it has a lease, so that {@code record} is current
   */
  public record WatchdogContext(
      ClusterRecord record,
      Definitions definitions,
      Incarnation incarnation,
      boolean member,
      Supplier<Instant> wall) {}

  public WatchdogVerifier(NodeName self, WatchdogHost host, Consumer<CoreEvent> loop) {
    this.self = self;
    this.host = host;
    this.loop = loop;
    earlier = host.earlierTrial();
    if (earlier
        .filter(trial -> trial.state() == TrialState.WAITING && trial.boot().equals(host.boot()))
        .isPresent()) {
      // A later reboot must not turn this into a proof.
      earlier = earlier.map(trial -> trial.with(TrialState.INTERRUPTED));
      host.save(earlier);
    }
  }

  /** Feeds the watchdog unless this node must be reset, and checks that the reset happens. */
  public void tick(
      MonoTime now, NodeWatchdog watchdog, WatchdogFacts given, WatchdogContext cluster) {
    if (left || resetting) {
      return;
    }
    started = started.or(() -> Optional.of(now));
    Optional<RequestedFenceTest> test =
        RequestedFenceTest.of(cluster.record(), cluster.definitions(), self, cluster.incarnation());
    boolean underTest = test.filter(RequestedFenceTest::usesWatchdog).isPresent();
    // An empty node needs no reset for a fence, and a former leader never sees the order.
    WatchdogFacts facts =
        underTest && watchdog.promise() == WatchdogPromise.AUTHORITY
            ? given.withFenceOrder("its watchdog is being tested")
            : given;
    Optional<String> outlived = outlived(now, watchdog, facts);
    if (outlived.isPresent()) {
      // Even in a test, the cluster takes over the resources of a node that is not empty.
      tested |= test.isPresent(); // The request ends a moment before the daemon exits.
      boolean spared =
          tested
              && !watchdog.mayHold(facts)
              && unfed(now, watchdog).compareTo(watchdog.timeout().plus(LONGEST_TEST)) < 0;
      fail(outlived.get(), !spared, cluster);
    } else if (watchdog.isRunning()) {
      concludeOutlived();
      expectReset(watchdog, underTest, facts.isFenced(watchdog.promise()), cluster);
    }
    if (resetting) {
      return;
    }
    watchdog.tick(now, facts);
    if (!watchdog.driver().equals(armed)) {
      armed = watchdog.driver();
      host.noteArmed(armed);
    }
    if (cluster.member() && published.filter(at -> now.before(at.plus(RESEND))).isEmpty()) {
      published = Optional.of(now);
      publish(cluster);
    }
  }

  /**
   * The driver, if it should have reset the host by now. The limit allows for an inexact timer, and
   * is shorter than the two timeouts that the other nodes wait.
   */
  private Optional<String> outlived(MonoTime now, NodeWatchdog watchdog, WatchdogFacts facts) {
    if (watchdog.promise() == WatchdogPromise.NOTHING) {
      return Optional.empty();
    }
    Duration limit = watchdog.timeout().plus(watchdog.timeout().dividedBy(2));
    if (unfed(now, watchdog).compareTo(limit) < 0) {
      return Optional.empty();
    }
    return watchdog
        .driver()
        .or(() -> host.leftArmed().filter(_ -> watchdog.isUntouched() && watchdog.mayHold(facts)));
  }

  private Duration unfed(MonoTime now, NodeWatchdog watchdog) {
    return now.since(watchdog.fedAt().or(() -> started).orElseThrow());
  }

  private void fail(String driver, boolean reset, WatchdogContext cluster) {
    if (own.filter(trial -> trial.state() == TrialState.OUTLIVED).isEmpty()) {
      LOG.error("the watchdog ({}) has not reset this server after its timeout", driver);
      save(
          Optional.of(
              new WatchdogTrial(
                  driver, host.boot(), cluster.incarnation(), false, TrialState.OUTLIVED)));
    }
    if (reset) {
      resetting = true;
      host.reset();
    }
  }

  /** An empty node can rejoin without a restart, so no next daemon would publish its failure. */
  private void concludeOutlived() {
    if (own.filter(trial -> trial.state() == TrialState.OUTLIVED).isPresent()) {
      earlier = own;
      earlierResult = Optional.empty();
      own = Optional.empty();
      tested = false;
    }
  }

  /** Another boot ID proves nothing if a power switch may have ended this one. */
  private void expectReset(
      NodeWatchdog watchdog, boolean underTest, boolean fenced, WatchdogContext cluster) {
    Definitions definitions = cluster.definitions();
    boolean expected =
        underTest
            || (fenced
                && RequestedFenceTest.resetsOnly(
                    definitions, FenceTopology.levels(definitions, self)));
    if (expected && own.isEmpty()) {
      String driver = watchdog.driver().orElseThrow();
      save(
          Optional.of(
              new WatchdogTrial(
                  driver, host.boot(), cluster.incarnation(), underTest, TrialState.WAITING)));
    } else if (!expected && !fenced && isWaiting()) {
      interrupt();
    }
  }

  private boolean isWaiting() {
    return own.filter(trial -> trial.state() == TrialState.WAITING).isPresent();
  }

  /** The file stays, because the cluster may have confirmed a reset that did not happen. */
  private void interrupt() {
    host.save(own.map(trial -> trial.with(TrialState.INTERRUPTED)));
    own = Optional.empty();
  }

  private void save(Optional<WatchdogTrial> trial) {
    own = trial;
    earlier = Optional.empty();
    host.save(trial);
  }

  private void publish(WatchdogContext cluster) {
    WatchdogEvidence evidence = new WatchdogEvidence(cluster.record(), self);
    if (armed.isPresent() && !armed.equals(evidence.driver())) {
      loop.accept(new CoreEvent.AttributeOrdered(self, WatchdogEvidence.DRIVER, armed));
    }
    if (earlier.isEmpty()) {
      return;
    }
    WatchdogTrial trial = earlier.get();
    String attribute = WatchdogEvidence.attribute(trial.driver());
    earlierResult =
        earlierResult.or(() ->
            trial
                .outcome(cluster.record(), self)
                .map(passed -> evidence.value(passed, cluster.wall().get())));
    if (earlierResult.isEmpty() || earlierResult.equals(evidence.stored(attribute))) {
      save(Optional.empty());
    } else {
      loop.accept(new CoreEvent.AttributeOrdered(self, attribute, earlierResult));
    }
  }

  /** Call this after {@link NodeWatchdog#leave}. */
  public void leave(NodeWatchdog watchdog) {
    if (left || resetting) {
      return;
    }
    left = true;
    if (armed.isPresent() && !watchdog.isRunning()) {
      host.noteArmed(Optional.empty());
      if (isWaiting()) {
        interrupt();
      }
    }
    host.close();
  }
}
