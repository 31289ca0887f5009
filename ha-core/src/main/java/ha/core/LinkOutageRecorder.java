package ha.core;

import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.membership.agreement.AgreementEvent;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.event.NodeEvents;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Described;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Writes the outages of single links to the history. The leader reports its own links to each node.
 */
final class LinkOutageRecorder {
  /** The links of a lost node do not all time out at the same moment. */
  private static final Duration SETTLE = Duration.ofSeconds(2);

  private static final long TOKEN = Long.MIN_VALUE + 3;

  private record Link(NodeName peer, int number) {}

  private final NodeName self;
  private final Set<Link> up = new HashSet<>();
  private final Map<Link, Instant> suspected = new LinkedHashMap<>();
  private final Map<Link, Instant> reported = new LinkedHashMap<>();
  private final List<LedgerEntry> unwritten = new ArrayList<>();

  LinkOutageRecorder(NodeName self) {
    this.self = self;
  }

  void seen(SortedMap<NodeName, List<LinkStatus>> links, Instant now) {
    links.forEach((peer, all) -> {
      boolean reachable = all.stream().anyMatch(link -> link.state() == LinkState.UP);
      for (LinkStatus status : all) {
        Link link = new Link(peer, status.number());
        if (status.state() == LinkState.UP) {
          up.add(link);
          suspected.remove(link);
          restored(link, now);
        } else if (up.remove(link) && reachable) {
          suspected.put(link, now);
        } else if (!reachable) {
          suspected.remove(link);
        }
      }
    });
  }

  /** The entries that are due. A node that does not lead writes none. */
  Optional<AgreementEvent> tick(boolean leading, Instant now) {
    if (suspected.isEmpty() && unwritten.isEmpty()) {
      return Optional.empty();
    }
    suspected.forEach((link, since) -> {
      if (leading && Duration.between(since, now).compareTo(SETTLE) >= 0) {
        reported.put(link, since);
        note(since, link, new NodeEvents.LinkFailed(self, link.peer(), link.number()));
      }
    });
    suspected.keySet().removeAll(reported.keySet());
    List<LedgerEntry> due = List.copyOf(unwritten);
    unwritten.clear();
    return leading && !due.isEmpty()
        ? Optional.of(new AgreementEvent.Append(TOKEN, due))
        : Optional.empty();
  }

  private void restored(Link link, Instant now) {
    Instant since = reported.remove(link);
    if (since != null) {
      Duration downtime = Durations.max(Duration.ZERO, Duration.between(since, now));
      note(now, link, new NodeEvents.LinkRestored(self, link.peer(), link.number(), downtime));
    }
  }

  private void note(Instant at, Link link, Described event) {
    unwritten.add(LedgerEntry.Noted.of(at, event, Optional.empty(), Optional.of(link.peer())));
  }
}
