package ha.daemon.runtime.loop;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.core.NodeCore;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main loop, which is the only thread that accesses the core. It takes an event, runs one step,
 * and passes the effects to the I/O adapters. It generates two timer ticks per heartbeat interval,
 * regardless of the load.
 *
 * <p>Waking the thread costs more than a step. While the cluster is stable and only heartbeats
 * arrive, the loop therefore sleeps until its own heartbeat is due. It then processes the received
 * heartbeats with their arrival times.
 */
public final class Loop implements ViewSource {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  /** The queue length at which peer messages are dropped. Peers resend them. */
  private static final int FLOOD = 20_000;

  /**
   * The maximum number of events processed before a tick; far more than a tolerated pause queues.
   */
  private static final int GATHERED = 1_000;

  /** Ticks feed the watchdog, whose timeout can be as short as two seconds. */
  private static final Duration LONGEST_CALM = Duration.ofMillis(500);

  /** The maximum number of deferred heartbeats. Further ones use the normal, bounded queue. */
  private static final int MAX_DEFERRED_HEARTBEATS = 1_000;

  private final Consumer<CoreEffect> edges;
  private final LongSupplier nanos;
  private final InstantSource wall;
  private final BiConsumer<NodeCore, MonoTime> alive;

  /** An empty value only wakes the loop, for an API event, a view or a deferred heartbeat. */
  private final BlockingQueue<Optional<CoreEvent>> queue = new LinkedBlockingQueue<>();

  /** API events. They alternate with other events, so load cannot starve them. */
  private final Queue<CoreEvent> questions = new ConcurrentLinkedQueue<>();

  /** The heartbeats that arrived while the loop was idle. */
  private final Queue<Arrival> unhurried = new ConcurrentLinkedQueue<>();

  private final Queue<BlockingQueue<ApiView>> viewers = new ConcurrentLinkedQueue<>();

  private record Arrival(CoreEvent beat, MonoTime at) {}

  private final Map<Long, CompletableFuture<ApiReply>> calls = new ConcurrentHashMap<>();
  private final AtomicInteger waitingBeats = new AtomicInteger();
  private final LoopStallDetector stalls = new LoopStallDetector();
  private final AtomicLong callNumbers = new AtomicLong();
  private volatile Duration tick;
  private volatile long leaseUntilNanos;
  private volatile Term term = Term.NONE;
  private volatile ClusterRecord state = ClusterRecord.EMPTY;
  private volatile boolean mayAct;
  private volatile boolean stopped;
  private volatile boolean calm;
  private MonoTime steppedAt;

  /**
   * @param tick the tick interval
   * @param nanos the monotonic clock
   * @param alive called by the loop's thread on each tick; must not block
   */
  public Loop(
      Duration tick,
      LongSupplier nanos,
      InstantSource wall,
      BiConsumer<NodeCore, MonoTime> alive,
      Consumer<CoreEffect> edges) {
    this.tick = tick;
    this.nanos = nanos;
    this.wall = wall;
    this.alive = alive;
    this.edges = edges;
    this.steppedAt = now();
    this.leaseUntilNanos = steppedAt.nanos();
  }

  /** Queues an event from any thread. Peer messages are dropped under overload. */
  public void post(CoreEvent event) {
    boolean repeated =
        event instanceof CoreEvent.ForAgreement(AgreementEvent.PeerMessageReceived _)
            || event instanceof CoreEvent.MessageReceived;
    if (calm && event.isBeat() && waitingBeats.incrementAndGet() < MAX_DEFERRED_HEARTBEATS) {
      unhurried.add(new Arrival(event, now()));
      if (!calm) {
        queue.add(Optional.empty());
      }
    } else if (isOfCall(event)) {
      questions.add(event);
      queue.add(Optional.empty());
    } else if (!repeated || queue.size() < FLOOD) {
      queue.add(Optional.of(event));
    }
  }

  private static boolean isOfCall(CoreEvent event) {
    return event instanceof CoreEvent.Called
        || event instanceof CoreEvent.CallForwarded
        || event instanceof CoreEvent.CallEvaluated
        || event instanceof CoreEvent.CallAnswered;
  }

  /** From any thread: changes the tick interval. */
  public void tickEvery(Duration interval) {
    tick = interval;
  }

  /** From any thread: whether this node holds its lease for {@code wanted} at this very moment. */
  public boolean hasLease(Term wanted) {
    return mayAct && wanted.equals(term) && nanos.getAsLong() - leaseUntilNanos < 0;
  }

  /** From any thread: asks the API of this node. */
  public CompletableFuture<ApiReply> call(ApiCall call) {
    long number = callNumbers.incrementAndGet();
    CompletableFuture<ApiReply> answer = new CompletableFuture<>();
    calls.put(number, answer);
    var _ = answer.whenComplete((reply, failure) -> calls.remove(number));
    post(new CoreEvent.Called(number, call));
    if (stopped) {
      answer.complete(exited());
    }
    return answer;
  }

  @Override
  public ApiView view() throws InterruptedException {
    BlockingQueue<ApiView> answer = new LinkedBlockingQueue<>();
    viewers.add(answer);
    queue.add(Optional.empty());
    while (!stopped) {
      ApiView view = answer.poll(1, TimeUnit.SECONDS);
      if (view != null) {
        return view;
      }
    }
    throw new InterruptedException("the main loop has stopped");
  }

  public void answer(CoreEffect.Answer answer) {
    CompletableFuture<ApiReply> waiting = calls.remove(answer.number());
    if (waiting != null) {
      waiting.complete(answer.reply());
    }
  }

  public void stop() {
    stopped = true;
    post(new CoreEvent.Tick());
  }

  /** From any thread: the newest term that this node took part in. */
  public Term term() {
    return term;
  }

  /** From any thread: this node's copy of the cluster state. */
  public ClusterRecord state() {
    return state;
  }

  /** Runs until {@link #stop}; the calling thread is the core's. */
  public void run(NodeCore core) throws InterruptedException {
    try {
      takeTurns(core);
    } finally {
      // Fail the open calls, because the API server waits for them before it closes.
      stopped = true;
      calls.values().forEach(waiting -> waiting.complete(exited()));
    }
  }

  private static ApiReply exited() {
    return ApiReply.failed(
        ApiError.Kind.NO_QUORUM,
        RequestError.DAEMON_NOT_RUNNING,
        "this daemon has exited",
        Fix.hactl("status"));
  }

  private void takeTurns(NodeCore core) throws InterruptedException {
    MonoTime nextTick = now();
    MonoTime calmUntil = nextTick;
    while (!stopped) {
      MonoTime due = calm ? calmUntil : nextTick;
      long wait = due.nanos() - nanos.getAsLong();
      Optional<CoreEvent> event = wait > 0 ? queue.poll(wait, TimeUnit.NANOSECONDS) : null;
      calm = false;
      takeUnhurried(core, now().max(due).since(due));
      if (event != null) {
        take(core, event);
      }
      if (!now().before(nextTick)) {
        stalls.ticked(due.nanos(), nanos.getAsLong(), tick).ifPresent(LOG::warn);
        nextTick = now().plus(tick);
        drain(core);
        step(core, new CoreEvent.Tick(), now());
        alive.accept(core, now());
        calmUntil = core.agreement().idleUntil().orElse(nextTick).min(now().plus(LONGEST_CALM));
        calm = nextTick.before(calmUntil);
      }
    }
  }

  /** Shifts arrival times by {@code late}, so that a stall of this thread is still seen as one. */
  private void takeUnhurried(NodeCore core, Duration late) {
    waitingBeats.set(0);
    for (Arrival next = unhurried.poll(); next != null; next = unhurried.poll()) {
      step(core, next.beat(), next.at().plus(late).max(steppedAt).min(now()));
    }
  }

  /**
   * Processes queued events before the tick checks timeouts. After a local pause, the queue
   * contains heartbeats of peers that must not time out. Events that arrive meanwhile are included,
   * up to a limit that keeps a flood from starving the tick.
   */
  private void drain(NodeCore core) {
    for (int i = 0; i < GATHERED && !stopped; i++) {
      Optional<CoreEvent> event = queue.poll();
      if (event == null) {
        return;
      }
      take(core, event);
    }
  }

  private void take(NodeCore core, Optional<CoreEvent> event) {
    CoreEvent question = questions.poll();
    if (question != null) {
      step(core, question, now());
    }
    event.ifPresent(e -> step(core, e, now()));
    BlockingQueue<ApiView> viewer = viewers.poll();
    if (viewer != null) {
      viewer.add(core.apiView());
    }
  }

  private void step(NodeCore core, CoreEvent event, MonoTime now) {
    long began = nanos.getAsLong();
    steppedAt = now;
    var effects = core.step(event, now, wall.instant());
    leaseUntilNanos = core.leaseUntil().nanos();
    mayAct = core.mayAct(now);
    term = core.controller().term();
    state = core.controller().record();
    effects.forEach(edges);
    stalls.stepped(event, began, nanos.getAsLong());
  }

  private MonoTime now() {
    return new MonoTime(nanos.getAsLong());
  }
}
