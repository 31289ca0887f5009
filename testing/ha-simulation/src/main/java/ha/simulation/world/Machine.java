package ha.simulation.world;

import ha.membership.ledger.MemoryDisk;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.simulation.cluster.Blueprint;
import ha.simulation.time.Dice;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A host: power, clocks, a disk, a daemon that an init system starts, and what really runs. */
public final class Machine {
  /** The counter of monitor timers that a slow clock has delayed. */
  public static final String LATE_TIMERS = "timers delayed by a slow clock";

  /** The counter of resets by a daemon that has outlived its watchdog. */
  public static final String RESET_BY_DAEMON = "resets by the daemon";

  static final String FENCED_TWICE = "fenced during a reset";

  private static final Duration RESTART = Duration.ofSeconds(2);

  private final SimulatedBlackBox blackBox = new SimulatedBlackBox();
  private final RunDirectory runDirectory = new RunDirectory();
  private final World world;
  private final NodeName name;
  private final int index;
  private final Dice dice;
  private final MachinePower bmc;
  private final Rig rig;
  private final Optional<WatchdogTimer> watchdog;
  private final TreeMap<String, Instance> truth = new TreeMap<>();
  private SortedMap<String, Instance> truthAtLoss = new TreeMap<>();
  private long offNanos;
  private MemoryDisk disk = new MemoryDisk();
  private boolean powered;
  private long powerNumber;
  private boolean broken;
  private boolean resetting;
  private long daemonNumber;
  private long frozenUntilNanos;
  private long clockOriginNanos;
  private long sleptNanos;
  private final double drift;
  private Duration wallOffset;
  private boolean wanted = true;
  private boolean diskTampered;
  private Duration diskDelay = Duration.ZERO;
  private Duration pauseMidway = Duration.ZERO;
  private boolean diesHavingFenced;
  private boolean fenced;
  private boolean wasReadOff;
  private Optional<Incarnation> lastIncarnation = Optional.empty();
  private @Nullable SimulatedDaemon daemon;

  Machine(World world, NodeName name, int index, Dice dice) {
    this.world = world;
    this.name = name;
    this.index = index;
    this.dice = dice;
    this.bmc = new MachinePower(world, this, dice.split());
    this.rig = new Rig(world, this, dice.split());
    this.watchdog =
        world.blueprint().definitions().witnesses().contains(name)
            ? Optional.empty()
            : world.blueprint().hardware().watchdog().map(t -> new WatchdogTimer(world, this, t));
    this.drift = 1 + (dice.between(-100, 100) / 1e6);
    this.wallOffset = dice.millis(-2000, 2000);
  }

  public NodeName name() {
    return name;
  }

  SimulatedBlackBox blackBox() {
    return blackBox;
  }

  RunDirectory runDirectory() {
    return runDirectory;
  }

  public int index() {
    return index;
  }

  public MachinePower bmc() {
    return bmc;
  }

  public Trouble trouble() {
    return rig.trouble();
  }

  Rig rig() {
    return rig;
  }

  /** Whether the daemon has stopped feeding the watchdog. */
  public boolean isAboutToReset() {
    return watchdog.filter(WatchdogTimer::isStarving).isPresent();
  }

  /** A broken watchdog accepts every call, but never resets the machine. */
  public void setWatchdogBroken(boolean value) {
    note(value ? "its watchdog breaks" : "its watchdog is repaired");
    watchdog.ifPresent(timer -> timer.setBroken(value));
  }

  Optional<WatchdogTimer> watchdog() {
    return watchdog;
  }

  public boolean isPowered() {
    return powered;
  }

  public Optional<SimulatedDaemon> daemon() {
    return Optional.ofNullable(daemon);
  }

  boolean runs(SimulatedDaemon other) {
    return daemon == other;
  }

  /** The true state of each service. */
  public SortedMap<String, Instance> truth() {
    return Collections.unmodifiableSortedMap(truth);
  }

  /** The resource's true state, or its last state if power was lost since {@code sinceNanos}. */
  public Optional<Instance> lately(String resource, long sinceNanos) {
    boolean justLost = !powered && !fenced && offNanos >= sinceNanos;
    return Optional.ofNullable((justLost ? truthAtLoss : truth).get(resource));
  }

  Instance instance(ResourceId resource) {
    return instance(Blueprint.service(resource.base()));
  }

  /** The instance of a primitive. */
  public Instance instance(String base) {
    return truth.computeIfAbsent(base, r -> new Instance());
  }

  /** Whether the disk was changed from outside, so that nothing can be expected of it. */
  public boolean isDiskTampered() {
    return diskTampered;
  }

  /** Changes whenever the machine gains or loses power. */
  public long powerNumber() {
    return powerNumber;
  }

  /** The incarnation for a new daemon. */
  Incarnation named(Incarnation drawn) {
    boolean reuses = world.has(Weakness.LIFE_IS_REUSED) && lastIncarnation.isPresent();
    Incarnation incarnation = reuses ? lastIncarnation.get() : drawn;
    lastIncarnation = Optional.of(incarnation);
    return incarnation;
  }

  void readOff() {
    wasReadOff = true;
  }

  boolean wasReadOff() {
    return wasReadOff;
  }

  // ---- clocks --------------------------------------------------------------------------------

  /** Its monotonic clock. */
  public MonoTime mono() {
    long now = world.timeline().nowNanos();
    return new MonoTime(clockOriginNanos + (long) (now * drift) - sleptNanos);
  }

  /** Its wall clock. */
  public Instant wall() {
    return World.EPOCH.plus(world.timeline().now()).plus(wallOffset);
  }

  /** Moves the wall clock. */
  public void jump(Duration by) {
    wallOffset = wallOffset.plus(by);
    note("wall clock jumps by " + by);
  }

  long frozenUntilNanos() {
    return frozenUntilNanos;
  }

  /** Freezes the whole host, like a VM on an overloaded hypervisor. */
  public void freeze(Duration span) {
    if (powered) {
      note("stands still for " + span);
      frozenUntilNanos = Math.max(frozenUntilNanos, world.timeline().nowNanos() + span.toNanos());
      daemon().ifPresent(d -> d.pause(span));
    }
  }

  /** The daemon will pause when it receives its next start command. */
  public void pauseMidway(Duration span) {
    pauseMidway = span;
  }

  void toldToStart(SimulatedDaemon told) {
    if (!pauseMidway.isZero()) {
      told.pause(pauseMidway);
      pauseMidway = Duration.ZERO;
    }
  }

  /** The daemon will be killed as soon as it has powered off another host. */
  public void dieHavingFenced() {
    diesHavingFenced = true;
  }

  /** Called when this host has powered off another one. */
  void hasFenced() {
    if (diesHavingFenced) {
      diesHavingFenced = false;
      killDaemon(RESTART);
    }
  }

  /** Ends all freezes and pauses. */
  public void unfreeze() {
    frozenUntilNanos = 0;
    pauseMidway = Duration.ZERO;
    diesHavingFenced = false;
    daemon().ifPresent(SimulatedDaemon::unpause);
  }

  void slept(Duration span) {
    if (world.has(Weakness.CLOCK_SLEEPS)) {
      sleptNanos += span.toNanos();
    }
  }

  // ---- power ---------------------------------------------------------------------------------

  /** A person or the mains powers the machine on. */
  public void powerOn() {
    if (!powered) {
      world.observer().poweredOnByHand(this);
      boot();
    }
  }

  /** The machine loses power and cannot be powered on until it is repaired. */
  public void breakDown() {
    powerOff("broken");
    broken = true;
  }

  /** The machine can be powered on again. */
  public void repair() {
    broken = false;
  }

  public boolean isBroken() {
    return broken;
  }

  /** The daemon starts after the firmware's checks. */
  void boot() {
    if (broken) {
      return;
    }
    powered = true;
    fenced = false;
    powerNumber++;
    clockOriginNanos = dice.between(0, Duration.ofDays(20).toNanos());
    sleptNanos = 0;
    note("power on");
    startDaemonAfter(dice.millis(1500, 9000));
  }

  /** Whether it is without power because another machine fenced it. */
  public boolean isFenced() {
    return fenced && !powered;
  }

  /** Cuts the power because another host fences this one. */
  void fence() {
    if (resetting) {
      world.counters().count(FENCED_TWICE);
    }
    world.guests().fenced(this);
    powerOff("fenced");
    fenced = true;
  }

  /** The watchdog restarts the machine. */
  void reset() {
    powerOff("reset by its watchdog");
    boot();
    resetting = true;
  }

  /** Its daemon has become a member, which completes a reset. */
  void joined() {
    resetting = false;
  }

  /** Cuts the power immediately. */
  public void powerOff(String why) {
    if (!powered) {
      return;
    }
    note("power off: " + why);
    offNanos = world.timeline().nowNanos();
    truthAtLoss = new TreeMap<>(truth);
    powered = false;
    resetting = false;
    powerNumber++;
    frozenUntilNanos = 0;
    watchdog.ifPresent(WatchdogTimer::disarm);
    runDirectory.clear();
    if (daemon != null) {
      daemon.die(true);
      daemon = null;
    } else {
      crashDisk();
    }
    truth.keySet().stream().toList().forEach(this::vanish);
    world.powerLost(this);
  }

  private void vanish(String resource) {
    truth.remove(resource);
    world.observer().activityChanged(resource);
  }

  // ---- the daemon ----------------------------------------------------------------------------

  private void startDaemonAfter(Duration delay) {
    long power = powerNumber;
    long number = ++daemonNumber;
    world
        .timeline()
        .after(
            delay,
            () -> {
              if (powered && power == powerNumber && number == daemonNumber && wanted) {
                startDaemon();
              }
            });
  }

  private void startDaemon() {
    if (daemon != null) {
      return;
    }
    rig.endStrays();
    Optional<SimulatedDaemon> begun = SimulatedDaemon.start(world, this, dice.split());
    if (begun.isEmpty()) {
      startDaemonAfter(RESTART);
      return;
    }
    daemon = begun.get();
    daemon.begin();
    world.network().processStarted(this);
    long left = frozenUntilNanos - world.timeline().nowNanos();
    if (left > 0) {
      daemon.pause(Duration.ofNanos(left));
    }
  }

  /** Kills the daemon, but not its resources. The init system restarts it. */
  public void killDaemon(Duration restart) {
    if (daemon != null) {
      note("daemon killed");
      world.guests().crashed(this, restart);
      watchdog.ifPresent(WatchdogTimer::closed);
      daemon.die(false);
      daemon = null;
      world.network().processGone(this);
    }
    if (powered) {
      startDaemonAfter(restart);
    }
  }

  /** Handles an exit of the daemon. */
  void daemonEnded(boolean failed) {
    if (daemon != null) {
      watchdog.ifPresent(WatchdogTimer::closed);
      daemon.die(false);
      daemon = null;
      world.network().processGone(this);
    }
    if (failed || wanted) {
      startDaemonAfter(RESTART);
    }
  }

  /** Stops the daemon cleanly through the init system. */
  public void unwant() {
    wanted = false;
    daemon().ifPresent(SimulatedDaemon::leave);
  }

  /** Starts the daemon through the init system. */
  public void want() {
    wanted = true;
    if (powered && daemon == null) {
      startDaemonAfter(dice.millis(100, 1000));
    }
  }

  // ---- crashes and manual actions ------------------------------------------------------------

  /** Crashes a resource on this host. */
  public void kill(String resource) {
    rig.dies(resource);
  }

  /** Starts a resource manually, outside the cluster. */
  public void startByHand(String resource) {
    if (powered && !instance(resource).isActive()) {
      note("somebody starts " + resource + " by hand");
      instance(resource).upByHand();
      world.observer().activityChanged(resource);
    }
  }

  /** Stops all manually started resources. */
  public void endByHand() {
    truth.forEach((resource, instance) -> {
      if (instance.isByHand()) {
        note("somebody stops " + resource + " again");
        instance.dies();
      }
    });
  }

  // ---- the disk ------------------------------------------------------------------------------

  MemoryDisk disk() {
    return disk;
  }

  void crashDisk() {
    disk.crash(dice::below);
  }

  public void setDiskFull(boolean full) {
    disk.setFull(full);
    note(full ? "disk full" : "disk has room again");
  }

  /** How much longer each write takes. */
  public void setDiskDelay(Duration delay) {
    diskDelay = delay;
    note("writes take " + delay.toMillis() + " ms more");
    if (delay.isZero()) {
      daemon().ifPresent(SimulatedDaemon::hurryDisk);
    }
  }

  Duration diskDelay() {
    return diskDelay;
  }

  /** A copy of the disk's current content. */
  public MemoryDisk backup() {
    MemoryDisk copy = new MemoryDisk();
    try {
      for (String file : disk.list()) {
        copy.write(file, disk.read(file));
        copy.sync(file);
      }
      copy.syncDirectory();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
    return copy;
  }

  /** Restores an old copy of the disk, unless the daemon is running. */
  public void restore(MemoryDisk old) {
    if (daemon == null) {
      disk = old;
      diskTampered = true;
      note("an old disk is restored");
      world.observer().restored(this);
    }
  }

  void note(String what) {
    world.trace().note(name.value(), what);
  }

  @Override
  public String toString() {
    return name.value();
  }
}
