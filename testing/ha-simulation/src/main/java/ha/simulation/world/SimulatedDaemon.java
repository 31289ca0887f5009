package ha.simulation.world;

import ha.core.NodeCore;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.Lane;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.CorruptLedgerException;
import ha.membership.ledger.LedgerStore;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.JsonText;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction.FenceMode;
import ha.simulation.time.Dice;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One incarnation of a daemon: the real core with simulated I/O adapters. */
public final class SimulatedDaemon {
  /** The maximum planning time. With few resources, a real plan takes a millisecond. */
  public static final Duration LONGEST_PLAN = Duration.ofSeconds(1);

  private final World world;
  private final Machine machine;
  private final Dice dice;
  private final NodeCore core;
  private final long number;
  private final SimulatedExecutor executor;
  private final SimulatedFencing fences;
  private final SimulatedDisk disk;
  private final SimulatedJobs jobs;
  private final Optional<SelfFencing> selfFencing;
  private final Dice thinking;
  private final long longestPlanMillis;
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private final Map<Long, Consumer<ApiReply>> calls = new TreeMap<>();
  private long callNumbers;
  private long pausedUntilNanos;
  private Duration heldUp = Duration.ZERO;
  private List<CoreEffect> late = List.of();
  private long alarms;

  /** As in the real loop, ticks are skipped until then, as long as only heartbeats arrive. */
  private Optional<MonoTime> calmUntil = Optional.empty();

  private Incarnation life;
  private Definitions definitions;
  private @Nullable JsonText firstReport;
  private boolean stopped;
  private boolean dead;
  private boolean disowned;
  private boolean powersOff;

  private SimulatedDaemon(
      World world, Machine machine, Dice dice, LedgerStore store, Incarnation life) {
    this.world = world;
    this.machine = machine;
    this.dice = dice;
    this.number = world.nextNumber();
    this.life = life;
    this.core = Cores.make(world, machine, store, life);
    this.executor = new SimulatedExecutor(world, this, dice.split());
    this.jobs = new SimulatedJobs(world, this);
    this.fences = new SimulatedFencing(world, this);
    this.disk = new SimulatedDisk(world, this, store, dice.split());
    this.definitions = Cores.definitions(world, store);
    this.selfFencing = machine.watchdog().map(timer -> new SelfFencing(this, timer));
    this.thinking = dice.split();
    this.longestPlanMillis =
        thinking.chance(0.3) ? thinking.between(20, LONGEST_PLAN.toMillis()) : 2;
  }

  /** Opens the log and creates a new incarnation. Empty if the disk fails. */
  static Optional<SimulatedDaemon> start(World world, Machine machine, Dice dice) {
    try {
      LedgerStore store = LedgerStore.open(machine.disk(), machine.wall());
      store.notes().forEach(machine::note);
      Incarnation life = machine.named(store.incarnation());
      return Optional.of(new SimulatedDaemon(world, machine, dice, store, life));
    } catch (CorruptLedgerException e) {
      world.observer().unreadable(machine, e);
      return Optional.empty();
    } catch (IOException e) {
      machine.note("the daemon cannot start: " + e.getMessage());
      return Optional.empty();
    }
  }

  void begin() {
    machine.note("daemon starts as life " + life);
    world.counters().count("daemon starts");
    fences.build(definitions); // The first event can already request a check.
    world.observer().born(this);
    if (machine.runDirectory().wroteAlone) {
      deliver(new CoreEvent.ForAgreement(new AgreementEvent.WrittenAloneIsCurrent()));
    }
    if (disk.hasCurrentLastMan()) {
      deliver(new CoreEvent.ForAgreement(new AgreementEvent.LastManIsCurrent()));
    }
    deliver(machine.runDirectory().inheritance(world));
    use(definitions);
    machine.blackBox().open(machine.wall()).ifPresent(this::deliver);
    tick();
    SimulatedEvacuation.startIfEnabled(this);
  }

  private void use(Definitions current) {
    definitions = current;
    fences.use(current);
    selfFencing.ifPresent(watchdog -> watchdog.use(current));
  }

  /** The configuration that the daemon's I/O adapters use. */
  public Definitions definitions() {
    return definitions;
  }

  World world() {
    return world;
  }

  public Machine machine() {
    return machine;
  }

  public NodeCore core() {
    return core;
  }

  /** The incarnation in this daemon's messages. */
  public Incarnation life() {
    return life;
  }

  long number() {
    return number;
  }

  public boolean isDead() {
    return dead;
  }

  public boolean isPaused() {
    return world.timeline().nowNanos() < pausedUntilNanos;
  }

  void hurryDisk() {
    disk.hurry();
  }

  void die(boolean powerLost) {
    dead = true;
    inbox.clear();
    calls.clear();
    disk.die(powerLost);
  }

  // ---- time ----------------------------------------------------------------------------------

  private void tick() {
    if (dead) {
      return;
    }
    if (!isPaused()) {
      if (calmUntil.filter(machine.mono()::before).isEmpty()) {
        step(new CoreEvent.Tick());
        calmUntil = core.agreement().idleUntil();
      }
      if (!dead && !isPaused()) {
        selfFencing.ifPresent(SelfFencing::tick);
        jobs.poll();
      }
      Duration tick = definitions.cluster().heartbeat().dividedBy(2);
      world.timeline().after(tick.plus(dice.millis(0, 2)), this::tick);
    }
  }

  /** Pauses the process. */
  public void pause(Duration span) {
    machine.note("daemon pauses for " + span.toMillis() + " ms");
    pausedUntilNanos = Math.max(pausedUntilNanos, world.timeline().nowNanos() + span.toNanos());
    machine.slept(span);
    world.guests().unreachable(machine, span);
    if (!stopped) {
      stopped = true;
      world.timeline().at(pausedUntilNanos, this::resume);
    }
  }

  /** Makes the next event take this long. It blocks the daemon, and its effects come at the end. */
  public void holdUp(Duration span) {
    heldUp = span;
  }

  /** Resumes the process. */
  void unpause() {
    heldUp = Duration.ZERO;
    pausedUntilNanos = 0;
    resume();
  }

  private void resume() {
    if (dead || !stopped) {
      return;
    }
    if (isPaused()) {
      world.timeline().at(pausedUntilNanos, this::resume);
      return;
    }
    stopped = false;
    machine.note("daemon goes on");
    List<CoreEffect> begun = late;
    late = List.of();
    if (!begun.isEmpty()) {
      carryOut(begun);
    }
    boolean tickFirst = dice.chance(0.5);
    if (tickFirst) {
      tick();
    }
    while (!inbox.isEmpty() && !dead && !isPaused()) {
      inbox.remove().run();
    }
    if (!tickFirst) {
      tick();
    }
  }

  /** Runs an action in this process, or queues it while the process is paused. */
  void post(Runnable what) {
    if (dead) {
      return;
    }
    if (isPaused() || !inbox.isEmpty()) {
      inbox.add(what);
    } else {
      what.run();
    }
  }

  void later(Duration delay, Runnable what) {
    world.timeline().after(delay, () -> post(what));
  }

  public void deliver(CoreEvent event) {
    post(() -> step(event));
  }

  // ---- the core ------------------------------------------------------------------------------

  /** Whether the executor may start an operation that was requested in this term. */
  boolean permits(Term term) {
    return core.controller().term().equals(term) && core.mayAct(machine.mono());
  }

  void step(CoreEvent event) {
    if (dead) {
      return;
    }
    world.trace().mix(machine.index() * 64L + event.name().hashCode());
    calmUntil = calmUntil.filter(_ -> event.isBeat());
    List<CoreEffect> effects;
    try {
      effects = core.step(event, machine.mono(), machine.wall());
    } catch (RuntimeException e) {
      world.observer().threw(this, event, e);
      machine.killDaemon(Duration.ofSeconds(2));
      return;
    }
    for (CoreObserver observer : world.coreObservers()) {
      observer.stepped(this, event, effects);
    }
    if (heldUp.isZero()) {
      carryOut(effects);
      return;
    }
    late = effects;
    pause(heldUp);
    heldUp = Duration.ZERO;
  }

  private void carryOut(List<CoreEffect> effects) {
    boolean newTerm = false;
    for (CoreEffect effect : effects) {
      if (!dead) {
        newTerm |= effect instanceof CoreEffect.TermBegan;
        carryOut(effect);
      }
    }
    world.observer().stepped(this);
    if (newTerm && !dead) {
      machine.joined();
      world.observer().termBegan(this);
    }
  }

  private void carryOut(CoreEffect effect) {
    switch (effect) {
      case CoreEffect.OfAgreement(AgreementEffect.Beat e) -> beat(e);
      case CoreEffect.OfAgreement(AgreementEffect.Send e) ->
          send(e.to(), said(e.life(), spoilt(e.message())));
      case CoreEffect.SendController e ->
          send(e.to(), new CoreEvent.MessageReceived(machine.name(), e.message()));
      case CoreEffect.ForwardCall e ->
          send(
              e.to(),
              new CoreEvent.CallForwarded(
                  machine.name(), e.number(), e.call(), Optional.of(e.term())));
      case CoreEffect.ForwardAnswer e ->
          send(e.to(), new CoreEvent.CallAnswered(machine.name(), e.number(), e.reply()));
      case CoreEffect.Answer e -> {
        Consumer<ApiReply> waiting = calls.remove(e.number());
        if (waiting != null) {
          waiting.accept(e.reply());
        }
      }
      case CoreEffect.RunOnWorker e -> elsewhere(e);
      case CoreEffect.OfAgreement(AgreementEffect.Persist e) -> disk.persist(e);
      case CoreEffect.TermBegan e -> executor.termBegan(e.term());
      case CoreEffect.RunAgent e -> executor.run(e);
      case CoreEffect.CancelRecurring e -> executor.cancelRecurring(e);
      case CoreEffect.ExpectMigration e -> executor.mayArrive(e.resource());
      case CoreEffect.CancelQueued ignored -> executor.cancelQueued();
      case CoreEffect.OfAgreement(AgreementEffect.ReadPower e) -> fences.read(e);
      case CoreEffect.OfAgreement(AgreementEffect.CheckPeerPower e) -> fences.checkPeer(e);
      case CoreEffect.Fence e -> fences.fence(spoilt(e));
      case CoreEffect.CancelFence e -> fences.cancel(e);
      case CoreEffect.AbortFence e -> fences.breakOff(e);
      case CoreEffect.AskNodes e -> {
        ApiReply reply = ApiReply.ok(e.what().answer().apply(List.of()));
        later(Duration.ZERO, () -> step(new CoreEvent.LocalCallAnswered(e.number(), reply)));
      }
      case CoreEffect.MonitorNow _ -> executor.monitorReplicaNow();
      case CoreEffect.AnswerLocally _, CoreEffect.AlertInput _, CoreEffect.NodeOff _ -> {}
      case CoreEffect.DefinitionsChanged e -> use(e.definitions());
      case CoreEffect.CheckFencing e -> fences.check(e);
      case CoreEffect.WatchdogsChanged e -> fences.know(e);
      case CoreEffect.BlackBoxNote e -> machine.blackBox().write(e, life, machine.wall());
      case CoreEffect.WakeAt e -> wakeAt(e.moment());
      case CoreEffect.StopAllAndExit e -> {
        disowned = true;
        machine.note("is disowned: " + e.reason());
      }
      case CoreEffect.ShuttingDown e -> powersOff = e.powerOff();
      case CoreEffect.Exit e -> exit(e);
      case CoreEffect.StopsFailed e -> machine.note("could not be stopped: " + e.resources());
      case CoreEffect.ExitUncleanly ignored -> giveUp();
      case CoreEffect.OfAgreement(AgreementEffect.Log e) -> machine.note("| " + e.sentence());
      case CoreEffect.Log e -> machine.note("| " + e.sentence());
    }
  }

  private void exit(CoreEffect.Exit e) {
    machine.note(
        "daemon leaves (" + (e.recorded() ? "recorded" : "unrecorded") + "): " + e.detail());
    world.observer().left(this, e.recorded());
    selfFencing.ifPresent(watchdog -> watchdog.leave(e.recorded()));
    ended(disowned);
  }

  private void giveUp() {
    machine.note("daemon ends without goodbye");
    selfFencing.ifPresent(watchdog -> watchdog.leave(false));
    ended(false);
  }

  private void ended(boolean failed) {
    machine.daemonEnded(failed);
    if (powersOff) {
      machine.powerOff("cluster shutdown");
    }
  }

  private void elsewhere(CoreEffect.RunOnWorker effect) {
    CoreEvent done = effect.work().get();
    Duration took =
        effect.lane() == Lane.PLAN ? thinking.millis(0, longestPlanMillis) : dice.millis(1, 300);
    later(took, () -> step(done));
  }

  private CoreEvent said(Incarnation as, PeerMessage message) {
    reborn(as);
    return new CoreEvent.ForAgreement(
        new AgreementEvent.PeerMessageReceived(machine.name(), as, message));
  }

  private void reborn(Incarnation now) {
    if (!life.equals(now)) {
      life = now;
      machine.note("goes on as life " + now);
      world.observer().born(this);
    }
  }

  private CoreEffect.Fence spoilt(CoreEffect.Fence e) {
    if (world.has(Weakness.PEER_FENCE_REBOOTS) && e.request() < 0 && e.mode() == FenceMode.OFF) {
      return new CoreEffect.Fence(
          e.request(),
          e.node(),
          e.incarnation(),
          FenceMode.REBOOT,
          e.delay(),
          e.turns(),
          e.reason());
    }
    return world.has(Weakness.NO_FENCE_DELAY)
        ? CoreEffect.Fence.now(e.request(), e.node(), e.incarnation(), e.mode(), e.reason())
        : e;
  }

  private PeerMessage spoilt(PeerMessage message) {
    if (message instanceof PeerMessage.Promise p && world.has(Weakness.PROMISE_HIDES_LEDGER)) {
      return new PeerMessage.Promise(
          p.term(), p.beat(), Position.START, p.commit(), p.leases(), p.rank(), p.report());
    }
    if (message instanceof PeerMessage.Promise p && world.has(Weakness.REPORT_IS_STALE)) {
      if (firstReport == null) {
        firstReport = p.report();
      }
      return new PeerMessage.Promise(
          p.term(), p.beat(), p.last(), p.commit(), p.leases(), p.rank(), firstReport);
    }
    return message;
  }

  private void beat(AgreementEffect.Beat beat) {
    CoreEvent event = said(beat.life(), beat.message());
    for (Machine other : world.machines()) {
      if (other != machine && beat.isFor(other.name())) {
        world.network().beat(this, other, event);
      }
    }
  }

  private void send(ha.model.NodeName to, CoreEvent event) {
    world.network().send(this, world.machine(to), event);
  }

  private void wakeAt(Instant moment) {
    long alarm = ++alarms;
    Duration delay = Duration.between(machine.wall(), moment);
    later(
        delay,
        () -> {
          if (alarm == alarms) {
            step(new CoreEvent.RecheckDue());
          }
        });
  }

  // ---- administrator actions -----------------------------------------------------------------

  /** Calls this daemon's API. */
  public void call(ApiCall call, Consumer<ApiReply> answer) {
    long id = ++callNumbers;
    calls.put(id, answer);
    deliver(new CoreEvent.Called(id, call));
  }

  /** Records a configuration without the checks of {@code apply}. Only a leader accepts it. */
  public void appendUnchecked(String yaml) {
    LedgerEntry entry = new LedgerEntry.DefinitionsApplied(machine.wall(), yaml, "root", "");
    deliver(new CoreEvent.ForAgreement(new AgreementEvent.Append(Long.MAX_VALUE, List.of(entry))));
  }

  /** Requests a clean shutdown. */
  public void leave() {
    machine.note("is asked to leave");
    world.guests().shutsDown(this);
    deliver(new CoreEvent.LeaveRequested());
  }

  /** Delivers the wake-up event immediately. */
  public void wake() {
    deliver(new CoreEvent.RecheckDue());
  }
}
