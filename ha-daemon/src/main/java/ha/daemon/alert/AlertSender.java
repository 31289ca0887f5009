package ha.daemon.alert;

import ha.agents.command.MonoClock;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.AlertRelay;
import ha.api.Mailbox;
import ha.api.NodeAlerts;
import ha.daemon.api.AlertFailures;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers to one recipient from this node, one attempt at a time, on a thread that is there only
 * meanwhile: a recipient that is slow keeps no other waiting. Thread-safe.
 */
final class AlertSender {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  /** Alerts in one message; it has to fit into a variable of a program's environment. */
  private static final int MOST_IN_MESSAGE = 20;

  private final String name;
  private final AlertDefinition definition;
  private final Transport transport;
  private final Context context;
  private final DeliverySchedule schedule;
  private final ProblemWatch watch = new ProblemWatch();

  /** Of the thread that delivers. */
  private final Set<Alert> refusedBefore = new HashSet<>();

  private int relays;
  private Optional<Thread> underWay = Optional.empty();
  private Optional<Instant> delivered = Optional.empty();
  private Optional<Trouble> trouble = Optional.empty();
  private boolean dismissed;

  /**
   * What all senders of a node work with.
   *
   * @param attributes sets or removes an attribute of this node
   * @param changed told when an attempt has ended
   */
  record Context(
      AlertStore store,
      AlertPeers peers,
      BiConsumer<String, Optional<String>> attributes,
      Runnable changed,
      ThreadFactory threads,
      MonoClock clock,
      InstantSource wall) {}

  private record Trouble(Instant since, String why, boolean ofTest) {}

  AlertSender(String name, AlertDefinition definition, Transport transport, Context context) {
    this.name = name;
    this.definition = definition;
    this.transport = transport;
    this.context = context;
    this.schedule = new DeliverySchedule(!isAgent());
  }

  AlertDefinition definition() {
    return definition;
  }

  ProblemWatch watch() {
    return watch;
  }

  private boolean isAgent() {
    return definition.channel() instanceof AlertDefinition.ByAgent;
  }

  /**
   * What this node is to deliver, oldest first. Those of one source keep its order even where a
   * clock was set back: a delivery stands for all before it.
   */
  List<Alert> waiting(boolean forAll) {
    Mailbox shared = forAll ? context.store().shared().of(name) : Mailbox.EMPTY;
    List<Alert> all = new ArrayList<>(shared.pending());
    all.addAll(context.store().own().of(name).pending());
    all.sort(Comparator.comparingLong(alert -> alert.id().number()));
    Map<String, Queue<Alert>> sources = new HashMap<>();
    all.forEach(a -> sources.computeIfAbsent(a.id().source(), _ -> new ArrayDeque<>()).add(a));
    all.sort(Comparator.comparing(Alert::at));
    all.replaceAll(alert -> Objects.requireNonNull(sources.get(alert.id().source())).remove());
    return all;
  }

  /** Begins an attempt, if something waits and it is time. */
  synchronized void look(AlertView view, boolean forAll, AlertText words) {
    if (underWay.isPresent()) {
      return;
    }
    List<Alert> waiting = waiting(forAll);
    if (waiting.isEmpty()) {
      if (!forAll && trouble.filter(t -> !t.ofTest()).isPresent()) {
        troubled(Optional.empty()); // Whoever sends now finds out for itself.
      }
    } else if (schedule.isDue(view.now())) {
      underWay = Optional.of(context.threads().newThread(() -> attempt(waiting, view, words)));
      underWay.get().start();
    }
  }

  private void attempt(List<Alert> waiting, AlertView view, AlertText words) {
    boolean done = false;
    try {
      done =
          isAgent()
              ? oneByOne(waiting, alert -> words.message(List.of(alert), view))
              : together(
                  words.message(waiting.stream().limit(MOST_IN_MESSAGE).toList(), view),
                  view.others());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ended(done);
      context.changed().run();
    }
  }

  private synchronized void ended(boolean done) {
    underWay = Optional.empty();
    if (done) {
      schedule.delivered(context.clock().now());
    } else {
      schedule.failed(context.clock().now());
    }
  }

  /** The way out of this node may be what is broken, so each time another one tries, too. */
  private boolean together(AlertMessage message, List<NodeName> others)
      throws InterruptedException {
    boolean done =
        send(message, definition.timeout()).isEmpty()
            || context.peers().relay(others, relays++, new AlertRelay(name, message));
    if (done) {
      settle(box -> box.delivered(message.alerts()));
    }
    return done;
  }

  /**
   * Pacemaker does not look at exit codes, so there are agents that fail on what does not interest
   * them, or always. Each alert is therefore tried once whatever became of those before it, and
   * only the oldest again and again; what still fails when a later one is taken is given up.
   */
  private boolean oneByOne(List<Alert> waiting, Function<Alert, AlertMessage> message)
      throws InterruptedException {
    refusedBefore.retainAll(Set.copyOf(waiting));
    List<Alert> passed = new ArrayList<>();
    for (Alert alert : waiting) {
      if (!passed.isEmpty() && refusedBefore.contains(alert)) {
        passed.add(alert);
        continue;
      }
      Optional<Undelivered> failure = send(message.apply(alert), definition.timeout());
      if (failure.isEmpty()) {
        lastChance(passed, message);
        passed.clear();
        settle(box -> box.delivered(List.of(alert)));
      } else if (failure.get().wasRefused()) {
        refusedBefore.add(alert);
        passed.add(alert);
      } else {
        return false;
      }
    }
    return passed.isEmpty();
  }

  private void lastChance(List<Alert> passed, Function<Alert, AlertMessage> message)
      throws InterruptedException {
    for (Alert alert : passed) {
      Optional<Undelivered> failure = deliver(message.apply(alert), definition.timeout());
      failure.ifPresent(
          e -> LOG.warn("alert {} takes others, but not '{}': {}", name, alert.text(), e.why()));
      settle(box -> failure.isEmpty() ? box.delivered(List.of(alert)) : box.givenUp(alert::equals));
    }
  }

  private void settle(UnaryOperator<Mailbox> change) {
    context.store().change(boxes -> boxes.with(name, change));
    context.changed().run();
  }

  /** Sends a test, and waits; whether it was taken. */
  boolean test(AlertMessage message) throws InterruptedException {
    boolean taken = send(message, patience()).isEmpty();
    if (taken) {
      synchronized (this) {
        schedule.works();
      }
    }
    return taken;
  }

  /** For another node, which is the one to tell if it fails. */
  Optional<Undelivered> relayed(AlertMessage message) throws InterruptedException {
    return deliver(message, patience());
  }

  private Duration patience() {
    return Durations.min(definition.timeout(), AlertPeers.LONGEST);
  }

  private Optional<Undelivered> send(AlertMessage message, Duration timeout)
      throws InterruptedException {
    Optional<Undelivered> failure = deliver(message, timeout);
    synchronized (this) {
      // Each other reason would be an entry in the ledger; who asks for a test wants to know it.
      if (failure.isPresent() && (trouble.isEmpty() || message.test())) {
        Instant since = trouble.map(Trouble::since).orElseGet(context.wall()::instant);
        troubled(Optional.of(new Trouble(since, failure.get().why(), message.test())));
        LOG.warn("alert {} cannot be delivered: {}", name, failure.get().why());
      }
    }
    return failure;
  }

  private Optional<Undelivered> deliver(AlertMessage message, Duration timeout)
      throws InterruptedException {
    try {
      transport.deliver(message, timeout);
    } catch (Undelivered e) {
      return Optional.of(e);
    } catch (RuntimeException e) {
      // The status has to show that this recipient gets nothing.
      LOG.error("Bug: alert {} is not delivered", name, e);
      return Optional.of(Undelivered.refused("the daemon failed on this; see its log"));
    }
    synchronized (this) {
      delivered = Optional.of(context.wall().instant());
      if (trouble.isPresent()) {
        LOG.info("alert {} is delivered again", name);
        troubled(Optional.empty());
      }
    }
    return Optional.empty();
  }

  private void troubled(Optional<Trouble> now) {
    trouble = now;
    if (!dismissed) {
      context
          .attributes()
          .accept(
              AlertFailures.attribute(name), now.map(t -> AlertFailures.write(t.since(), t.why())));
    }
  }

  /** Whether there is nothing that this node would deliver if it had a moment more. */
  synchronized boolean isDone(boolean forAll) {
    return trouble.isPresent() || waiting(forAll).isEmpty();
  }

  /** Its recipient is another one now, or the daemon ends; an agent that runs is killed. */
  synchronized Optional<Thread> dismiss() {
    troubled(Optional.empty());
    dismissed = true;
    underWay.ifPresent(Thread::interrupt);
    return underWay;
  }

  synchronized NodeAlerts.Recipient shown(boolean forAll) {
    Mailbox shared = context.store().shared().of(name);
    return new NodeAlerts.Recipient(
        name,
        transport.where(),
        definition.kinds(),
        waiting(forAll).size(),
        shared.open().size(),
        (forAll ? shared.dropped() : 0) + context.store().own().of(name).dropped(),
        delivered,
        trouble.map(Trouble::why));
  }
}
