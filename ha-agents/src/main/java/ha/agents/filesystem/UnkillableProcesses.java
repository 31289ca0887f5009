package ha.agents.filesystem;

import ha.agents.command.CommandOutcome;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.ResourceId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Tracks each resource's processes that are blocked in the kernel. Thread-safe. */
final class UnkillableProcesses {
  private final ProcFs processes;

  /** Process descriptions, each starting with the PID and the name. */
  private final Map<ResourceId, List<String>> left = new ConcurrentHashMap<>();

  UnkillableProcesses(ProcFs processes) {
    this.processes = processes;
  }

  /** Records the processes that survived a timeout, if any. */
  void keep(ResourceId resource, CommandOutcome outcome) {
    if (outcome instanceof CommandOutcome.Expired expired && !expired.survivors().isEmpty()) {
      left.put(resource, expired.survivors());
    }
  }

  /**
   * Describes the processes that are still blocked; empty if there are none.
   *
   * @throws IOException if processes cannot be listed
   */
  Optional<String> of(ResourceId resource) throws IOException {
    List<String> words = left.getOrDefault(resource, List.of());
    if (words.isEmpty()) {
      return Optional.empty();
    }
    String waiting =
        processes.alive().stream()
            .filter(p -> words.stream().anyMatch(w -> w.startsWith(p.pid() + " " + p.name() + " ")))
            .map(ProcessView::toString)
            .collect(Collectors.joining(", "));
    if (waiting.isEmpty()) {
      forget(resource);
    }
    return Optional.of(waiting).filter(w -> !w.isEmpty());
  }

  void forget(ResourceId resource) {
    left.remove(resource);
  }
}
