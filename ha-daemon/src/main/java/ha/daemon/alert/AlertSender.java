package ha.daemon.alert;

import ha.agents.command.MonoClock;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.AlertRelay;
import ha.api.Mailbox;
import ha.api.NodeAlerts;
import ha.core.api.status.AlertFailures;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.message.Coded;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers alerts to one recipient, one attempt at a time. Each attempt has its own thread, so a
 * slow recipient does not delay the others. Thread-safe.
 */
final class AlertSender {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  /** Limits the load on a recipient that rejects everything. */
  private static final int MAX_REJECTIONS = 50;

  /** Each recorded delivery is a log entry. */
  private static final Duration BETWEEN_RECORDS = Duration.ofHours(1);

  private final String name;
  private final AlertDefinition definition;
  private final Transport transport;
  private final Context context;
  private final DeliverySchedule schedule;
  private final VerificationSchedule verification;
  private final ProblemWatch watch = new ProblemWatch();

  private final DroppedAlerts drops;

  /** Used only by the delivery thread. */
  private final DeliveryOrder order;

  private int relays;
  private Optional<Thread> inProgress = Optional.empty();
  private Optional<Instant> delivered = Optional.empty();
  private Optional<String> result = Optional.empty();
  private Instant recorded = Instant.MIN;
  private Optional<DeliveryFailure> trouble = Optional.empty();
  private boolean dismissed;

  /**
   * The dependencies shared by all senders.
   *
   * @param attributes sets or removes an attribute of this node
   * @param changed called when an attempt has ended
   */
  record Context(
      AlertStore store,
      AlertPeers peers,
      BiConsumer<String, Optional<String>> attributes,
      Runnable changed,
      ThreadFactory threads,
      MonoClock clock,
      InstantSource wall) {}

  private enum FailureOrigin {
    DELIVERY,
    TEST,
    VERIFICATION
  }

  private record DeliveryFailure(Instant since, String why, FailureOrigin origin) {}

  AlertSender(String name, AlertDefinition definition, Transport transport, Context context) {
    this.name = name;
    this.definition = definition;
    this.transport = transport;
    this.context = context;
    this.schedule = new DeliverySchedule(!isAgent());
    this.verification = new VerificationSchedule(context.clock().now());
    this.drops = new DroppedAlerts(name, definition, context.store());
    this.order = new DeliveryOrder(isAgent(), new Recorder());
  }

  AlertDefinition definition() {
    return definition;
  }

  ProblemWatch watch() {
    return watch;
  }

  DroppedAlerts drops() {
    return drops;
  }

  private boolean isAgent() {
    return definition.channel() instanceof AlertDefinition.ByAgent;
  }

  /**
   * The pending alerts, oldest first. Alerts from one source keep their sequence even if a clock
   * was set back, because delivering one marks all earlier ones as done.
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

  /** Starts an attempt if alerts are pending and the schedule allows it. */
  synchronized void look(AlertView view, boolean forAll, AlertText words) {
    if (inProgress.isPresent()) {
      return;
    }
    List<Alert> waiting = waiting(forAll);
    if (waiting.isEmpty()) {
      if (!forAll && trouble.filter(t -> t.origin() == FailureOrigin.DELIVERY).isPresent()) {
        troubled(Optional.empty()); // The new sender reports its own failures.
      }
    } else if (schedule.isDue(view.now())) {
      inProgress = Optional.of(context.threads().newThread(new Attempt(waiting, view, words)));
      inProgress.get().start();
    }
  }

  /** Sends the alerts that were pending when it started, in as many messages as that takes. */
  private final class Attempt implements Runnable {
    private final List<Alert> alerts;
    private final AlertView view;
    private final AlertText words;
    private Optional<DeliveryException> ownFailure = Optional.empty();
    private Optional<NodeName> relay = Optional.empty();
    private boolean relayTried;
    private int accepted;

    Attempt(List<Alert> alerts, AlertView view, AlertText words) {
      this.alerts = alerts;
      this.view = view;
      this.words = words;
    }

    @Override
    public void run() {
      boolean done = false;
      try {
        done = sendAll();
        boolean onlySlowed = accepted > 0 && retryAfter().isPresent();
        if (relay.isPresent() || (!done && !onlySlowed)) {
          ownFailure.ifPresent(failure -> report(failure, FailureOrigin.DELIVERY));
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        ended(done, retryAfter());
        context.changed().run();
      }
    }

    private Optional<Duration> retryAfter() {
      return ownFailure.flatMap(DeliveryException::retryAfter);
    }

    private boolean sendAll() throws InterruptedException {
      int rejections = 0;
      while (rejections < MAX_REJECTIONS) {
        Set<Alert> unsettled = Set.copyOf(waiting(true));
        List<Alert> pending = alerts.stream().filter(unsettled::contains).toList();
        int settled = alerts.size() - pending.size();
        if (pending.isEmpty()
            || (!isAgent() && accepted > 0 && settled >= DeliveryOrder.MAX_BATCH)) {
          order.recovered();
          return true;
        }
        Optional<DeliveryOrder.Batch> next =
            order.next(pending, some -> transport.fits(words.message(some, view)));
        if (next.isEmpty()) {
          return false;
        }
        DeliveryOrder.Batch batch = next.get();
        Alert first = batch.alerts().getFirst();
        Optional<DeliveryException> failure =
            send(batch.brief() ? words.brief(first, view) : words.message(batch.alerts(), view));
        if (failure.isEmpty()) {
          if (batch.brief()) {
            LOG.warn(
                "alert recipient {} accepted only the short form of {}",
                name,
                AlertText.forLog(first));
          }
          order.accepted(batch, pending);
          accepted++;
        } else if (!order.failed(batch, pending, failure.get())) {
          return false;
        } else if (!isAgent()) {
          rejections++;
        }
      }
      return false;
    }

    /** The fault may be local, so another node also tries, and takes over if it does better. */
    private Optional<DeliveryException> send(AlertMessage message) throws InterruptedException {
      AlertRelay request = new AlertRelay(name, message);
      if (relay.isPresent()) {
        return context.peers().relay(relay.get(), request);
      }
      Optional<DeliveryException> own = deliver(message, definition.timeout());
      if (own.isEmpty()) {
        return own;
      }
      ownFailure = own;
      if (isAgent() || relayTried || own.get().retryAfter().isPresent()) {
        return own;
      }
      relayTried = true;
      Optional<NodeName> node = context.peers().relayNode(view.others(), relays++);
      if (node.isEmpty()) {
        return own;
      }
      Optional<DeliveryException> other = context.peers().relay(node.get(), request);
      if (other.isEmpty() || (isUnreachable(own.get()) && !isUnreachable(other.get()))) {
        relay = node;
        return other;
      }
      return own;
    }

    private static boolean isUnreachable(DeliveryException failure) {
      return failure.fault() == DeliveryException.Fault.RECIPIENT;
    }
  }

  private final class Recorder implements DeliveryOrder.Outcomes {
    @Override
    public void delivered(List<Alert> alerts) {
      settle(box -> box.delivered(alerts));
      for (Alert alert : alerts) {
        if (alert.kind() != AlertKind.RESOURCE && alert.kind() != AlertKind.ATTRIBUTE) {
          LOG.info("alert recipient {}: sent {}", name, AlertText.forLog(alert));
        }
      }
    }

    @Override
    public void dropped(Alert alert, String why) {
      settle(box -> drops.rejected(box, alert, why));
    }
  }

  private synchronized void ended(boolean done, Optional<Duration> retryAfter) {
    inProgress = Optional.empty();
    if (done) {
      schedule.delivered(context.clock().now());
    } else {
      schedule.failed(context.clock().now(), retryAfter);
    }
  }

  private void settle(UnaryOperator<Mailbox> change) {
    context.store().change(boxes -> boxes.with(name, change));
    context.changed().run();
  }

  /** Sends a test message synchronously and returns whether it was accepted. */
  boolean test(AlertMessage message) throws InterruptedException {
    Optional<DeliveryException> failure = deliver(message, timeout());
    synchronized (this) {
      failure.ifPresentOrElse(e -> report(e, FailureOrigin.TEST), schedule::works);
    }
    return failure.isEmpty();
  }

  /** Starts a verification if one is due, or if a rehearsal has just ended. */
  synchronized void verifyIfDue(boolean rehearsed) {
    if (rehearsed) {
      verification.rehearsed(context.clock().now());
    }
    if (verification.begin(context.clock().now())) {
      context.threads().newThread(this::verify).start();
    }
  }

  private void verify() {
    Optional<DeliveryException> failure = Optional.empty();
    try {
      transport.verify(timeout());
    } catch (DeliveryException e) {
      failure = Optional.of(e);
    } catch (RuntimeException e) {
      LOG.error("Bug: cannot verify the alert recipient {}", name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    verified(failure);
  }

  /** A pass does not end the failure of a real message, whose content the server may refuse. */
  private synchronized void verified(Optional<DeliveryException> failure) {
    if (verification.ended(failure.isEmpty(), context.clock().now())) {
      report(failure.orElseThrow(), FailureOrigin.VERIFICATION);
    } else if (failure.isEmpty()
        && trouble.filter(t -> t.origin() == FailureOrigin.VERIFICATION).isPresent()) {
      troubled(Optional.empty());
    }
  }

  /** Delivers a message for another node, which is responsible for reporting a failure. */
  Optional<DeliveryException> relayed(AlertMessage message) throws InterruptedException {
    return deliver(message, timeout());
  }

  private Duration timeout() {
    return Durations.min(definition.timeout(), AlertPeers.LONGEST);
  }

  private synchronized void report(DeliveryException failure, FailureOrigin origin) {
    // Keep the first reason, because each change costs a log entry. A test always updates it.
    if (trouble.isEmpty() || origin == FailureOrigin.TEST) {
      Instant since = trouble.map(DeliveryFailure::since).orElseGet(context.wall()::instant);
      troubled(Optional.of(new DeliveryFailure(since, failure.why(), origin)));
      LOG.warn(
          "alerts to {} cannot be delivered: {} [{}]",
          name,
          failure.why(),
          Coded.of(AlertFailures.AlertRecipientFailing.class));
    }
  }

  private Optional<DeliveryException> deliver(AlertMessage message, Duration timeout)
      throws InterruptedException {
    Receipt receipt;
    try {
      receipt = transport.deliver(message, timeout);
    } catch (DeliveryException e) {
      return Optional.of(e);
    } catch (RuntimeException e) {
      // The status has to show that this recipient gets nothing.
      LOG.error("Bug: an alert to {} was not delivered", name, e);
      return Optional.of(DeliveryException.refused("internal error in the daemon; see its log"));
    }
    accepted(receipt, context.wall().instant(), message.test());
    return Optional.empty();
  }

  /** Records a test that was sent before this sender had its current settings. */
  synchronized void passed(Receipt receipt, Instant at) {
    accepted(receipt, at, true);
    schedule.works();
  }

  private synchronized void accepted(Receipt receipt, Instant at, boolean ofTest) {
    result = receipt.result();
    if (receipt.failure().isPresent()) {
      report(
          DeliveryException.unreached(receipt.failure().get()),
          ofTest ? FailureOrigin.TEST : FailureOrigin.DELIVERY);
      return;
    }
    recordDelivery(at);
    if (trouble.isPresent()) {
      LOG.info("alert delivery to {} works again", name);
      troubled(Optional.empty());
    }
  }

  private void recordDelivery(Instant now) {
    delivered = Optional.of(now);
    if (!dismissed && (now.isBefore(recorded) || now.isAfter(recorded.plus(BETWEEN_RECORDS)))) {
      recorded = now;
      context
          .attributes()
          .accept(
              AlertFailures.deliveryAttribute(name),
              Optional.of(AlertFailures.writeDelivery(now, definition)));
    }
  }

  private void troubled(Optional<DeliveryFailure> now) {
    trouble = now;
    if (!dismissed) {
      context
          .attributes()
          .accept(
              AlertFailures.attribute(name), now.map(t -> AlertFailures.write(t.since(), t.why())));
    }
  }

  /** Whether waiting longer would deliver nothing more. */
  synchronized boolean isDone(boolean forAll) {
    return trouble.isPresent() || waiting(forAll).isEmpty();
  }

  /** Stops this sender after a configuration change or at shutdown. Kills a running agent. */
  synchronized Optional<Thread> dismiss() {
    troubled(Optional.empty());
    dismissed = true;
    inProgress.ifPresent(Thread::interrupt);
    return inProgress;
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
        trouble.map(DeliveryFailure::why),
        result.filter(_ -> trouble.isEmpty()));
  }
}
