package ha.simulation.world;

import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The fence disk: for each node, the last reset message and the node's promise to obey it. */
public final class SharedDisk {
  /** A node that has not read its slot for this long treats the disk as lost. */
  public static final Duration LOSS_TIMEOUT = Duration.ofSeconds(5);

  private final Map<NodeName, Incarnation> messages = new HashMap<>();
  private final Map<NodeName, Promise> promises = new HashMap<>();
  private final Set<Machine> cut = new HashSet<>();

  /** Covers the incarnations of one daemon process, from {@code first} to {@code last}. */
  record Promise(Incarnation first, Incarnation last, Duration watchdog) {}

  /** Cuts or restores a machine's path to the disk. */
  public void cut(Machine machine, boolean isCut) {
    if (isCut) {
      cut.add(machine);
    } else {
      cut.remove(machine);
    }
  }

  /** Restores all paths. */
  public void heal() {
    cut.clear();
  }

  boolean isReachable(Machine machine) {
    return !cut.contains(machine);
  }

  void send(Target target) {
    messages.put(target.node(), target.incarnation());
  }

  boolean holds(Target target) {
    return target.incarnation().equals(messages.get(target.node()));
  }

  /** Whether the daemon that started as incarnation {@code first} is told to reset its node. */
  boolean hasMessageFor(NodeName node, Incarnation first) {
    Incarnation meant = messages.get(node);
    return meant != null && !first.newerThan(meant);
  }

  void promise(NodeName node, Promise promise) {
    promises.put(node, promise);
  }

  void withdrawPromise(NodeName node) {
    promises.remove(node);
  }

  /** The watchdog timeout of the target; empty if that incarnation has promised nothing. */
  Optional<Duration> watchdogOf(Target target) {
    Incarnation incarnation = target.incarnation();
    return Optional.ofNullable(promises.get(target.node()))
        .filter(p ->
            incarnation.equals(Incarnation.UNKNOWN)
                || (!p.first().newerThan(incarnation) && !incarnation.newerThan(p.last())))
        .map(Promise::watchdog);
  }
}
