package ha.daemon.runtime.fence;

import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.FenceCheckResult;
import ha.fencing.FenceAttempt;
import ha.fencing.NodeDeviceChecks;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically checks the fence devices of all other nodes. Members start at staggered times,
 * because some devices allow only one session. Thread-safe.
 */
public final class FenceCheckRounds implements DeviceIdentities.Checks {
  private static final Logger LOG = LoggerFactory.getLogger(FenceCheckRounds.class);
  private static final Duration FIRST = Duration.ofSeconds(3);
  private static final Duration APART = Duration.ofSeconds(2);
  private static final Duration AGAIN = Duration.ofHours(1);

  /** This many members check promptly. Results are replicated, so the rest spread over an hour. */
  private static final int PROMPT = 5;

  private final NodeName self;
  private final BiConsumer<Duration, Runnable> alarm;
  private final Function<NodeName, Optional<NodeDeviceChecks>> check;
  private final InstantSource wall;
  private final Consumer<CoreEvent> loop;
  private List<NodeName> others = List.of();
  private int turn;
  private boolean leads;
  private boolean failed;
  private volatile Instant toldAt = Instant.EPOCH;

  /** Whether a round has started since the last change. */
  private boolean current;

  /** Counts the changes that require a new round. */
  private long changes;

  /** The failures that were reported last, by device and node. */
  private final Map<String, Cause> failing = new HashMap<>();

  /** This round's successful results that are neither reported nor superseded yet. */
  private final Map<NodeName, NodeDeviceChecks> heldBack = new ConcurrentHashMap<>();

  /**
   * @param alarm runs a task after a delay, replacing the previous task
   * @param check checks all devices of a node; empty if it has no usable device
   */
  FenceCheckRounds(
      NodeName self,
      BiConsumer<Duration, Runnable> alarm,
      Function<NodeName, Optional<NodeDeviceChecks>> check,
      InstantSource wall,
      Consumer<CoreEvent> loop) {
    this.self = self;
    this.alarm = alarm;
    this.check = node -> confirmed(check, node);
    this.wall = wall;
    this.loop = loop;
  }

  /**
   * Repeats a check once before a wrong password is first reported, because one damaged reply looks
   * the same. A known wrong password is not retried: failed logins can lock the account.
   */
  private Optional<NodeDeviceChecks> confirmed(
      Function<NodeName, Optional<NodeDeviceChecks>> once, NodeName node) {
    Optional<NodeDeviceChecks> first = once.apply(node);
    return first.filter(this::hasNewBadPassword).isPresent() ? once.apply(node) : first;
  }

  private synchronized boolean hasNewBadPassword(NodeDeviceChecks checked) {
    return checked.devices().stream()
        .filter(device -> device.result().cause() == Cause.BAD_PASSWORD)
        .anyMatch(
            device -> failing.get(device.device() + "/" + checked.node()) != Cause.BAD_PASSWORD);
  }

  /** Schedules a round, because devices or nodes may have changed. */
  synchronized void use(Definitions definitions) {
    List<NodeName> nodes = new ArrayList<>(definitions.nodes().keySet());
    turn = Math.max(0, nodes.indexOf(self));
    nodes.remove(self);
    nodes.removeAll(definitions.witnesses());
    others = definitions.witnesses().contains(self) ? List.of() : nodes;
    soon();
  }

  /** Schedules a round, because the check results may have changed. */
  @Override
  public synchronized void soon() {
    changes++;
    current = false;
    boolean prompt = turn < PROMPT || leads || failed;
    schedule(
        prompt
            ? FIRST.plus(APART.multipliedBy(Math.min(turn, PROMPT)))
            : AGAIN.multipliedBy(turn).dividedBy(others.size() + 1));
  }

  /** A new leader checks promptly, because it is the node that fences. */
  public synchronized void leads(boolean now) {
    boolean begins = now && !leads;
    leads = now;
    if (begins && !current && turn >= PROMPT) {
      soon();
    }
  }

  /** A busy device is not reported, because other members may be checking it at the same time. */
  @Override
  public synchronized void early(NodeName node) {
    if (others.contains(node) && (turn < PROMPT || leads)) {
      boolean few = others.size() < ClusterSettings.FEW_NODES;
      Thread.ofVirtual()
          .name("fence-check-" + node)
          .start(() ->
              check
                  .apply(node)
                  .filter(found -> found.allWork() ? few : needsAPerson(found))
                  .ifPresent(this::tell));
    }
  }

  private static boolean needsAPerson(NodeDeviceChecks found) {
    return found.devices().stream().anyMatch(device -> device.result().cause().lasting());
  }

  /**
   * Tests a device between the rounds, without a log entry. A failure only schedules a round, so
   * one lost reply raises no warning. Blocks.
   */
  void watch(NodeName node, DeviceId device, Supplier<FenceResult> login) {
    synchronized (this) {
      // The rounds retry a failing device, and further failed logins could lock its account.
      if (!current || !others.contains(node) || failing.containsKey(device + "/" + node)) {
        return;
      }
    }
    FenceResult result = login.get();
    if (!result.success() && result.cause() != Cause.BUSY) {
      soon();
    }
  }

  /** Checks the devices of one node immediately. Does not block. */
  public void now(NodeName node) {
    boolean mine;
    synchronized (this) {
      mine = others.contains(node);
    }
    if (mine) {
      Thread.ofVirtual()
          .name("fence-test-" + node)
          .start(() -> check.apply(node).ifPresent(this::tellAsNew));
    }
  }

  /** Waits for the next second, because the requester detects a new result by its timestamp. */
  private void tellAsNew(NodeDeviceChecks checked) {
    Instant next = toldAt.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    try {
      Thread.sleep(Durations.min(Duration.between(wall.instant(), next), Duration.ofSeconds(1)));
      tell(checked);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Treats a fence attempt as a check. Reports it if the device fails with a new cause, or works
   * again.
   */
  void attempted(NodeName node, FenceAttempt attempt) {
    String which = attempt.device() + "/" + node;
    FenceResult result = attempt.result();
    boolean news;
    synchronized (this) {
      if (result.success()) {
        news = failing.remove(which) != null;
      } else {
        news = failing.put(which, result.cause()) != result.cause();
        changes++;
        schedule(FenceCheckResult.AGAIN_AFTER_FAILURE);
      }
    }
    if (news) {
      tell(
          new NodeDeviceChecks(
              node,
              List.of(
                  new NodeDeviceChecks.DeviceCheck(
                      attempt.level(), attempt.device(), result, attempt.took()))));
    }
  }

  private void schedule(Duration delay) {
    alarm.accept(delay, this::round);
  }

  private void round() {
    List<NodeName> nodes;
    long known;
    synchronized (this) {
      nodes = others;
      known = changes;
      current = true;
    }
    // In a large cluster, report successes at the end so that they form one log batch.
    boolean many = nodes.size() >= ClusterSettings.FEW_NODES;
    boolean good = true;
    for (NodeName node : nodes) {
      Optional<NodeDeviceChecks> checked = check.apply(node);
      boolean well = checked.map(NodeDeviceChecks::allWork).orElse(true);
      checked.ifPresent(well && many ? c -> heldBack.put(node, c) : this::tell);
      good &= well;
    }
    nodes.forEach(node -> Optional.ofNullable(heldBack.remove(node)).ifPresent(this::tell));
    synchronized (this) {
      failed = !good;
      // A change during this round has already scheduled the next one.
      if (changes == known) {
        schedule(good ? AGAIN : FenceCheckResult.AGAIN_AFTER_FAILURE);
      }
    }
  }

  private synchronized void remember(NodeName node, NodeDeviceChecks.DeviceCheck found) {
    String which = found.device() + "/" + node;
    if (found.result().success()) {
      failing.remove(which);
    } else {
      failing.put(which, found.result().cause());
    }
  }

  private void tell(NodeDeviceChecks checked) {
    heldBack.remove(checked.node());
    Instant at = wall.instant();
    toldAt = at;
    for (NodeDeviceChecks.DeviceCheck each : checked.devices()) {
      FenceCheckResult proof =
          new FenceCheckResult(
              self,
              each.device(),
              checked.node(),
              each.result().success(),
              at,
              each.result().toString());
      remember(checked.node(), each);
      if (!proof.good()) {
        LOG.warn("{} currently cannot fence {}: {}", each.device(), checked.node(), proof.detail());
      }
      loop.accept(new CoreEvent.AttributeSet(proof.attribute(), Optional.of(proof.value())));
    }
  }
}
