package ha.membership.agreement;

import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Phrases;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a slow witness out of the terms that do not need its vote. No node has a lease while a term
 * is opening, so waiting for the witness's disk could stop the VMs of healthy servers.
 */
final class SlowWitnesses {
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** Two such waits and one lease fit into the usual watchdog timeout. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(3);

  private final AgreementState state;

  /** When each witness was last too slow. */
  private final Map<NodeName, MonoTime> slow = new TreeMap<>();

  /** Since when the current proposal has waited only for witnesses that it does not need. */
  private @Nullable MonoTime waitingSince;

  SlowWitnesses(AgreementState state) {
    this.state = state;
  }

  /** A proposal has sent a new request to its members. */
  void startWaiting() {
    waitingSince = null;
  }

  /** Returns a reason if the proposal must be given up. */
  Optional<String> check(Set<NodeName> members, Collection<NodeName> awaited) {
    if (awaited.isEmpty()
        || !awaited.stream().allMatch(state.electorate()::isWitness)
        || !hasQuorumWithout(members, awaited)) {
      return Optional.empty();
    }
    waitingSince = waitingSince == null ? state.now : waitingSince;
    Duration detection = state.settings.detection();
    Duration limit =
        Durations.min(detection.multipliedBy(2), Durations.max(MAX_WAIT, detection.dividedBy(2)));
    if (!state.hasElapsed(waitingSince, limit)) {
      return Optional.empty();
    }
    awaited.forEach(witness -> slow.put(witness, state.now));
    return Optional.of(
        "the witness %s did not confirm a write within %s"
            .formatted(Phrases.list(awaited), Durations.text(limit)));
  }

  /** Removes the witnesses that were slow a moment ago, unless their votes are needed. */
  void removeFrom(Set<NodeName> candidates) {
    List<NodeName> recent =
        slow.entrySet().stream()
            .filter(witness -> !state.hasElapsed(witness.getValue(), RETRY))
            .map(Map.Entry::getKey)
            .toList();
    if (!recent.isEmpty() && hasQuorumWithout(candidates, recent)) {
      recent.forEach(candidates::remove);
    }
  }

  private boolean hasQuorumWithout(Set<NodeName> nodes, Collection<NodeName> witnesses) {
    Set<NodeName> rest = new TreeSet<>(nodes);
    rest.add(state.self);
    witnesses.forEach(rest::remove);
    return state.election.lacksQuorum(rest).isEmpty();
  }

  boolean contains(NodeName node) {
    return slow.containsKey(node);
  }

  void opened(Set<NodeName> members) {
    slow.keySet().removeAll(members);
  }
}
