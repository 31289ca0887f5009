package ha.simulation.oracle;

import ha.membership.ledger.Electorate;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.definition.ClusterSettings;
import ha.model.snapshot.Standing;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Rule S8: fencing is bounded, and two nodes do not power each other off. */
final class Fences {
  /** The manual's limit for each node and hour. No run lasts longer than an hour. */
  private static final int MAX_POWER_OFFS = 10;

  /** The longest BMC latency that the manual allows with the default {@code fence-delay}. */
  private static final Duration MAX_LATENCY = Duration.ofSeconds(10);

  private final World world;
  private final RunVerdict verdict;
  private final Map<Machine, Integer> powerOffs = new HashMap<>();
  private final Map<Machine, Cut> lastCuts = new HashMap<>();
  private final Map<Machine, Fencer> fencers = new HashMap<>();
  private final Map<NodeName, Long> lastAdmitted = new HashMap<>();
  private final TreeMap<Incarnation, Long> tookPart = new TreeMap<>();
  private final TreeMap<Incarnation, Long> letIn = new TreeMap<>();

  /** Nodes whose previous fence was already on record when they were last fenced. */
  private final Set<NodeName> recordedAsFenced = new HashSet<>();

  /** A power cut. {@code slow}: the BMC took longer than the manual allows. */
  private record Cut(Machine by, long atNanos, boolean slow) {}

  /** The settings with which a node last requested a fence. */
  private record Fencer(Duration allowedLatency, Optional<NodeName> otherOfTwo) {}

  Fences(World world, RunVerdict verdict) {
    this.world = world;
    this.verdict = verdict;
  }

  /** Records that a daemon's current incarnation is in an open term. */
  void tookPart(SimulatedDaemon daemon) {
    tookPart.putIfAbsent(daemon.life(), world.timeline().nowNanos());
  }

  /** Records that one member has opened a term. The other members may not know that yet. */
  void opened(SimulatedDaemon daemon, Map<NodeName, Incarnation> members) {
    tookPart(daemon);
    long now = world.timeline().nowNanos();
    members.forEach((node, incarnation) -> {
      letIn.putIfAbsent(incarnation, now);
      lastAdmitted.put(node, now);
    });
  }

  void ordered(SimulatedDaemon by, NodeName node) {
    if (!tookPart.containsKey(by.life())) {
      verdict.report(
          "S8",
          "%s fences %s, although its life %s was in no term yet"
              .formatted(by.machine(), node, by.life()));
    }
    if (by.core().controller().record().node(node).standing() == Standing.FENCED) {
      recordedAsFenced.add(node);
    } else {
      recordedAsFenced.remove(node);
    }
    ClusterSettings settings = by.definitions().cluster();
    Duration allowed =
        world.blueprint().hasDefaultFenceDelay()
            ? MAX_LATENCY
            : Turns.toleratedLatency(settings.fenceDelay(), settings.heartbeat());
    Optional<NodeName> other = Electorate.of(by.definitions()).otherOfTwo(by.machine().name());
    fencers.put(by.machine(), new Fencer(allowed, other));
  }

  /** A BMC cuts the machine's power, on a command that was sent at {@code orderedNanos}. */
  void fenced(Machine machine, Machine by, long orderedNanos) {
    long now = world.timeline().nowNanos();
    Duration took = Duration.ofNanos(now - orderedNanos);
    if (took.compareTo(MAX_LATENCY) <= 0 && wasLetIn(machine, by, orderedNanos)) {
      report(by + " let " + machine + " in while its order to switch it off was out");
    }
    if (powerOffs.merge(machine, 1, Integer::sum) > MAX_POWER_OFFS) {
      report(machine + " was powered off more than " + MAX_POWER_OFFS + " times in an hour");
    }
    Fencer fencer = fencers.getOrDefault(by, new Fencer(MAX_LATENCY, Optional.empty()));
    Cut cut = new Cut(by, now, took.compareTo(fencer.allowedLatency()) > 0);
    Cut former = lastCuts.put(machine, cut);
    if (former != null
        && former.by() != by
        && !recordedAsFenced.contains(machine.name())
        && lastAdmitted.getOrDefault(machine.name(), 0L) < former.atNanos()) {
      verdict.excuse(Limit.REPEATED_FENCE);
      world.counters().count(RunVerdict.REPEATED_FENCES);
    }
    Cut other = lastCuts.get(by);
    boolean pair = fencer.otherOfTwo().equals(Optional.of(machine.name()));
    if (other == null || other.by() != machine || other.atNanos() < orderedNanos || !pair) {
      return;
    }
    if (cut.slow() || other.slow()) {
      verdict.excuse(Limit.SLOW_BMC);
    } else {
      report(machine + " and " + by + " have fenced each other");
    }
  }

  private void report(String text) {
    if (!verdict.isMisled()) {
      verdict.report("S8", text);
    }
  }

  /** Whether the fencer has made the machine a member after it sent the power-off. */
  private boolean wasLetIn(Machine machine, Machine by, long orderedNanos) {
    if (machine.daemon().isEmpty() || by.daemon().isEmpty()) {
      return false;
    }
    Incarnation incarnation = machine.daemon().get().life();
    SimulatedDaemon fencer = by.daemon().get();
    return tookPart.getOrDefault(fencer.life(), Long.MAX_VALUE) < orderedNanos
        && letIn.getOrDefault(incarnation, Long.MAX_VALUE) > orderedNanos
        && incarnation.equals(fencer.core().agreement().view().members().get(machine.name()));
  }
}
