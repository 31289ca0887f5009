package ha.simulation.oracle;

import ha.model.ledger.Position;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rule S8: the cluster does not power on a node that an administrator wants off. */
final class KeptOff {
  private final RunVerdict verdict;
  private final Map<Machine, Request> requests = new HashMap<>();

  /**
   * An accepted {@code fence confirm} or {@code fence now --off}.
   *
   * @param position the log position that includes it; empty if no leader recorded it
   * @param informedNanos when each machine learned of it
   * @param running the daemons that were running when a leader recorded it
   */
  private record Request(
      Optional<Position> position,
      Map<Machine, Long> informedNanos,
      List<SimulatedDaemon> running) {}

  KeptOff(RunVerdict verdict) {
    this.verdict = verdict;
  }

  void recorded(Machine off, Position position, List<SimulatedDaemon> running) {
    requests.putIfAbsent(off, new Request(Optional.of(position), new HashMap<>(), running));
  }

  void acceptedWithoutLeader(Machine off, Machine by, long nowNanos) {
    requests
        .computeIfAbsent(off, _ -> new Request(Optional.empty(), new HashMap<>(), List.of()))
        .informedNanos()
        .putIfAbsent(by, nowNanos);
  }

  /** The machine has applied the log up to this position. */
  void applied(Machine machine, Position position, long nowNanos) {
    for (Request request : requests.values()) {
      if (request.position().filter(needed -> position.compareTo(needed) >= 0).isPresent()) {
        request.informedNanos().putIfAbsent(machine, nowNanos);
      }
    }
  }

  /** The request ends when a person powers the machine on or a new incarnation starts there. */
  void release(Machine machine) {
    requests.remove(machine);
  }

  void poweredOn(Machine machine, Machine by, long orderedNanos) {
    Request request = requests.remove(machine);
    if (request == null) {
      return;
    }
    // A daemon that starts later must assume that it has missed what a leader recorded.
    boolean mayNotKnow =
        request.position().isEmpty() || by.daemon().stream().allMatch(request.running()::contains);
    if (by.isDiskTampered()) {
      verdict.excuse(Limit.RESTORED_STATE);
    } else if (mayNotKnow
        && request.informedNanos().getOrDefault(by, Long.MAX_VALUE) >= orderedNanos) {
      verdict.excuse(Limit.UNINFORMED_POWER_ON);
    } else if (!verdict.isMisled()) {
      verdict.report("S8", by + " powered on " + machine + ", which is to stay off");
    }
  }
}
