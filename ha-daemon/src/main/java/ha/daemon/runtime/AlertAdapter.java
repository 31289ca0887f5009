package ha.daemon.runtime;

import ha.api.AlertRelay;
import ha.api.Mailboxes;
import ha.api.NodeAlerts;
import ha.api.Refusal;
import ha.core.NodeCore;
import ha.core.api.LocalHandlers;
import ha.core.api.view.ApiView;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.daemon.alert.Alerting;
import ha.daemon.alert.MailTrials;
import ha.daemon.runtime.loop.Loop;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes events to the alert thread. That thread and its state are created only when a recipient is
 * configured.
 */
final class AlertAdapter implements LocalHandlers.AlertCalls, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
  private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(200);

  /** The time allowed for deliveries at shutdown. The remaining alerts stay on disk. */
  private static final Duration LAST_WORDS = Duration.ofSeconds(3);

  /** The queue limit. Each event keeps a cluster state in memory. */
  private static final int FLOOD = 5000;

  private final NodeConfig config;
  private final FailoverWatch failover;
  private final MailTrials trials;
  private final Loop loop;
  private final BlockingQueue<CoreEffect.AlertInput> happened = new LinkedBlockingQueue<>(FLOOD);
  private final BlockingQueue<ApiView> views = new LinkedBlockingQueue<>(1);
  private final AtomicLong missed = new AtomicLong();
  private final Semaphore news = new Semaphore(0);
  private final CompletableFuture<Alerting> alerting = new CompletableFuture<>();
  private volatile Definitions definitions;
  private volatile Optional<Thread> thread = Optional.empty();
  private volatile boolean wantsView;
  private volatile boolean ending;

  AlertAdapter(
      NodeConfig config,
      Definitions definitions,
      FailoverWatch failover,
      MailTrials trials,
      Loop loop) {
    this.trials = trials;
    this.failover = failover;
    this.config = config;
    this.definitions = definitions;
    this.loop = loop;
  }

  /** Called by the loop's thread. */
  void configure(Definitions next) {
    definitions = next;
    news.release();
  }

  /** Called by the loop's thread. */
  void enqueue(CoreEffect.AlertInput told) {
    if (happened.offer(told)) {
      news.release();
    } else {
      missed.incrementAndGet();
    }
  }

  /** Called by the loop's thread on each tick. */
  void onTick(NodeCore core) {
    if (thread.isEmpty() && !definitions.alerts().isEmpty()) {
      thread = Optional.of(Thread.ofPlatform().daemon().name("alerts").start(this::run));
    } else if (thread.isEmpty()) {
      happened.clear(); // These were replayed from the log under an old configuration.
    } else if (wantsView) {
      wantsView = false;
      views.clear();
      views.add(core.apiView());
    }
  }

  @Override
  public ApiReply recipients() {
    return definitions.alerts().isEmpty()
        ? ApiReply.ok(new NodeAlerts(config.node(), Instant.now(), false, List.of()))
        : current().recipients();
  }

  @Override
  public Mailboxes share(Mailboxes theirs) throws Refusal {
    return configured().share(theirs);
  }

  @Override
  public ApiReply relay(AlertRelay relay) throws Refusal, InterruptedException {
    return configured().relay(relay);
  }

  @Override
  public ApiReply test(Optional<String> name, String author) throws Refusal, InterruptedException {
    return configured().test(name, author);
  }

  private Alerting configured() throws Refusal {
    if (definitions.alerts().isEmpty()) {
      throw new Refusal(
          DaemonError.NO_SUCH_RECIPIENT,
          "no alert recipients are configured",
          Fix.hactl("alerts", "setup", "--to", "ADDRESS", "--smtp", "HOST", "--user", "NAME"),
          Fix.hactl("config", "edit")
              .after("to add one under 'alerts' (see docs/guides/monitoring/alerts.md), run"));
    }
    return current();
  }

  private Alerting current() {
    Alerting here = alerting.join();
    here.use(definitions);
    here.record(trials);
    return here;
  }

  private void run() {
    Alerting here =
        Alerting.open(
            config,
            loop::call,
            (name, value) -> loop.post(new CoreEvent.AttributeSet(name, value)),
            news::release);
    alerting.complete(here);
    try {
      while (!ending) {
        news.drainPermits();
        wantsView = !definitions.alerts().isEmpty();
        Optional<ApiView> view =
            wantsView
                ? Optional.ofNullable(views.poll(BETWEEN_LOOKS.toMillis(), TimeUnit.MILLISECONDS))
                : Optional.empty();
        process(here, view);
        Thread.sleep(MIN_CHECK_INTERVAL);
        var _ =
            news.tryAcquire(
                BETWEEN_LOOKS.minus(MIN_CHECK_INTERVAL).toMillis(), TimeUnit.MILLISECONDS);
      }
      process(here, Optional.empty());
      for (long end = System.nanoTime() + LAST_WORDS.toNanos();
          !here.flush() && System.nanoTime() - end < 0; ) {
        Thread.sleep(MIN_CHECK_INTERVAL);
      }
      here.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void process(Alerting here, Optional<ApiView> view) {
    try {
      here.use(definitions);
      here.record(trials);
      for (CoreEffect.AlertInput told = happened.poll(); told != null; told = happened.poll()) {
        here.take(told);
      }
      long count = missed.getAndSet(0);
      if (count > 0) {
        LOG.warn("the event queue overflowed; this node created no alerts for {} events", count);
      }
      view.ifPresent(
          api -> here.check(api, failover.of(api).readinessIn(api), failover.isPending(api)));
    } catch (RuntimeException e) {
      LOG.error("Bug: alerts may be missing", e);
    }
  }

  @Override
  public void close() {
    ending = true;
    news.release();
    try {
      if (thread.isPresent()) {
        thread.get().join(LAST_WORDS.multipliedBy(3));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
