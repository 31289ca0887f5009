package ha.simulation.world;

import ha.core.controller.plan.Decider;
import ha.membership.agreement.Build;
import ha.membership.agreement.Unsafe;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import ha.model.volume.ManagedVolume;
import ha.policy.Scheduler;
import ha.simulation.cluster.Blueprint;
import ha.simulation.time.Coroutines;
import ha.simulation.time.Dice;
import ha.simulation.time.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The whole state of one simulation. Used by one thread. */
public final class World {
  /** Where the wall clocks of all machines begin. */
  static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  private final Timeline timeline = new Timeline();
  private final Blueprint blueprint;
  private final Blueprint.Library library;
  private final Set<Weakness> weaknesses;
  private final Set<Unsafe> unsafe;
  private final Counters counters = new Counters();
  private final Trace trace;
  private final WorldObserver observer;
  private final Network network;
  private final SharedDisk sharedDisk;
  private final SimulatedStorage storage = new SimulatedStorage();
  private final List<Machine> machines = new ArrayList<>();
  private final List<BiPredicate<Machine, PlannedAction.Operation>> traps = new ArrayList<>();
  private final List<SimulatedVolume> volumes = new ArrayList<>();
  private final List<CoreObserver> coreObservers = new ArrayList<>();
  private final Coroutines tasks = new Coroutines();
  private GuestObserver guests = new GuestObserver() {};
  private long numbers;
  private int jobSpeed = 1;
  private int format = Build.NEWEST;

  /**
   * The parameters of a world.
   *
   * @param weaknesses deliberate defects in the I/O adapters
   * @param unsafe rules of the agreement protocol that are deliberately omitted
   */
  public record Setup(
      Blueprint blueprint, Set<Weakness> weaknesses, Set<Unsafe> unsafe, boolean traced) {}

  /**
   * Creates a world in which all hosts are off.
   *
   * @param observer creates the observer for the world
   */
  public World(Setup setup, Dice dice, Function<World, WorldObserver> observer) {
    this.blueprint = setup.blueprint();
    this.sharedDisk = new SharedDisk(blueprint.nodes());
    this.weaknesses = setup.weaknesses();
    this.library =
        new Blueprint.Library(
            weaknesses.contains(Weakness.SHORT_FENCE_DELAY) && blueprint.hasDefaultFenceDelay()
                ? yaml -> yaml.replace("cluster:\n", "cluster:\n  fence-delay: 1s\n")
                : UnaryOperator.identity());
    this.unsafe = setup.unsafe();
    this.trace = new Trace(timeline, setup.traced());
    this.network = new Network(this, dice.split());
    for (NodeName node : blueprint.nodes()) {
      machines.add(new Machine(this, node, machines.size(), dice.split()));
    }
    this.observer = observer.apply(this);
  }

  public Timeline timeline() {
    return timeline;
  }

  public Blueprint blueprint() {
    return blueprint;
  }

  public ClusterSettings settings() {
    return blueprint.definitions().cluster();
  }

  public Network network() {
    return network;
  }

  public SharedDisk sharedDisk() {
    return sharedDisk;
  }

  public SimulatedStorage storage() {
    return storage;
  }

  /** The volumes with contents. */
  public List<SimulatedVolume> volumes() {
    return Collections.unmodifiableList(volumes);
  }

  /** Shortens the steps of jobs, for a run in which they are only the setup. */
  public void speedUpJobs() {
    jobSpeed = 20;
  }

  /** Sets the newest format of the daemons that start from now on. */
  public void installFormat(int newest) {
    format = newest;
  }

  public int format() {
    return format;
  }

  int jobSpeed() {
    return jobSpeed;
  }

  Coroutines tasks() {
    return tasks;
  }

  /** Ends the threads and deletes the files of a run. */
  public void close() {
    tasks.close();
    volumes.forEach(SimulatedVolume::close);
  }

  public GuestObserver guests() {
    return guests;
  }

  public void observeGuests(GuestObserver rule) {
    guests = rule;
  }

  public void observeCores(CoreObserver added) {
    coreObservers.add(added);
  }

  List<CoreObserver> coreObservers() {
    return coreObservers;
  }

  void powerLost(Machine machine) {
    volumes.forEach(volume -> volume.on(machine).ifPresent(server -> server.replica().vanish()));
  }

  /** From now on, the product's DRBD agent manages this volume. The caller must close the world. */
  public void addVolume(
      ManagedVolume created, String user, Dice dice, SimulatedVolume.VolumeObserver rule) {
    volumes.add(new SimulatedVolume(this, created, user, dice, rule));
  }

  public Counters counters() {
    return counters;
  }

  /** The fences so far. A reset and a power-off before the node has rejoined are one fence. */
  public long fences() {
    return counters.of("fenced")
        + counters.of("watchdog resets")
        - counters.of(Machine.FENCED_TWICE);
  }

  public Trace trace() {
    return trace;
  }

  /** In the order of their names. */
  public List<Machine> machines() {
    return List.copyOf(machines);
  }

  /** The host with this index, modulo the number of hosts. */
  public Machine machine(int index) {
    return machines.get(Math.floorMod(index, machines.size()));
  }

  /** The machine of that name. */
  public Machine machine(NodeName name) {
    return machines.get(blueprint.nodes().indexOf(name));
  }

  public WorldObserver observer() {
    return observer;
  }

  public Blueprint.Library library() {
    return library;
  }

  /** Whether this deliberate defect is enabled. */
  public boolean has(Weakness weakness) {
    return weaknesses.contains(weakness);
  }

  Set<Unsafe> unsafe() {
    return unsafe;
  }

  /** Calls {@code trap} whenever an agent starts an operation, until it returns true. */
  public void setTrap(BiPredicate<Machine, PlannedAction.Operation> trap) {
    traps.add(trap);
  }

  /** Removes the traps that have not been triggered. */
  public void clearTraps() {
    traps.clear();
  }

  void operationBegan(Machine machine, PlannedAction.Operation action) {
    traps.removeIf(trap -> trap.test(machine, action));
  }

  long nextNumber() {
    return ++numbers;
  }

  /** The scheduler, which reports each plan to the observer. */
  Decider decider() {
    return (definitions, facts, at) -> {
      Snapshot snapshot = has(Weakness.FORGET_CAUSED_FENCES) ? withoutCausedFences(facts) : facts;
      if (has(Weakness.REMOVAL_FORGETS_ORDER)) {
        snapshot = snapshot.withFormerConfigurations(List.of());
      }
      Plan plan = Scheduler.decide(definitions, snapshot, at);
      counters.count("decisions");
      observer.decided(definitions, snapshot, at, plan);
      return plan;
    };
  }

  private static Snapshot withoutCausedFences(Snapshot snapshot) {
    TreeMap<NodeName, NodeState> nodes = new TreeMap<>(snapshot.nodes());
    nodes.replaceAll((name, node) ->
        new NodeState(
            name,
            node.standing(),
            node.attributes(),
            node.history(),
            node.failures().stream().filter(failure -> !failure.causedFence()).toList(),
            node.fenceWanted()));
    return snapshot.withNodes(nodes);
  }
}
