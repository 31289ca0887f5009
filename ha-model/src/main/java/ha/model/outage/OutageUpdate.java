package ha.model.outage;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Updates an {@link OutageLog} and notifies a listener of the changes for the history. */
public final class OutageUpdate {
  private static final int MAX_DETAIL = 200;

  private final TreeMap<ResourceId, OutageLog.Service> services;
  private final TreeMap<ResourceId, Outage> ongoing;
  private final List<Outage> ended;
  private final Optional<Instant> droppedUntil;
  private final Listener listener;

  /** Receives the changes that belong in the history. */
  public interface Listener {
    void began(Outage outage);

    void ended(Outage outage);

    /** The outage is deleted, because the service had kept running. */
    void withdrawn(Outage outage, Instant at);

    /** The service has started, or moved without an outage. */
    void runs(ResourceId service, NodeName node, Instant at);

    /** The service has stopped at the request of an administrator. */
    void stopped(ResourceId service, Instant at);
  }

  public OutageUpdate(OutageLog before, Listener listener) {
    this.services = new TreeMap<>(before.services());
    this.ongoing = new TreeMap<>(before.ongoing());
    this.ended = new ArrayList<>(before.ended());
    this.droppedUntil = before.droppedUntil();
    this.listener = listener;
  }

  public OutageLog result() {
    int excess = Math.max(0, ended.size() - OutageLog.ENDED_KEPT);
    return new OutageLog(
        services,
        ongoing,
        ended.subList(excess, ended.size()),
        excess == 0 ? droppedUntil : ended.get(excess - 1).ended());
  }

  public void apply(ServiceChange change) {
    ResourceId service = change.service();
    switch (change) {
      case ServiceChange.Running c -> running(c);
      case ServiceChange.KeptRunning c -> withdraw(c);
      case ServiceChange.Frozen c -> freeze(c);
      case ServiceChange.Thawed c ->
          resume(service, Outage.Cause.WRITES_FROZEN, c.at(), c.resumed());
      case ServiceChange.UplinkDown c -> disconnect(c);
      case ServiceChange.UplinkRestored c ->
          resume(service, Outage.Cause.UPLINK_LOST, c.at(), true);
      case ServiceChange.Down c ->
          begin(Outage.open(service, c.cause(), c.node(), shortened(c.detail()), c.at()));
      case ServiceChange.Stopped c -> {
        if (!end(service, c.at(), Optional.empty()) && !nodes(service).isEmpty()) {
          listener.stopped(service, c.at());
        }
        place(service, List.of(), c.at());
      }
      case ServiceChange.Removed c -> {
        end(service, c.at(), Optional.empty());
        services.remove(service);
      }
    }
  }

  /**
   * The node no longer runs any service but those that it {@code keeps}.
   *
   * @param detected when the node was declared lost; absent if no fencing is waited for
   */
  public void nodeGone(
      NodeName node,
      Set<ResourceId> keeps,
      Outage.Cause cause,
      String detail,
      Instant at,
      Optional<Instant> detected) {
    for (ResourceId service : List.copyOf(services.keySet())) {
      if (nodes(service).contains(node) && !keeps.contains(service)) {
        List<NodeName> rest = nodes(service).stream().filter(n -> !n.equals(node)).toList();
        if (rest.isEmpty()) {
          begin(Outage.open(service, cause, node, shortened(detail), at).detectedAt(detected));
        } else {
          place(service, rest, at);
        }
      }
    }
  }

  /** The node is confirmed off, or is back, so its services no longer wait for fencing. */
  public void fencingEnded(NodeName node, Instant at) {
    ongoing.replaceAll((_, outage) ->
        outage.node().equals(node) && outage.awaitsFencing() ? outage.fencedAt(at) : outage);
  }

  private void running(ServiceChange.Running change) {
    ResourceId service = change.service();
    List<NodeName> before = nodes(service);
    Optional<NodeName> added = change.nodes().stream().filter(n -> !before.contains(n)).findFirst();
    if (!end(service, change.at(), added)) {
      added.ifPresent(node -> listener.runs(service, node, change.at()));
    }
    place(service, change.nodes(), change.at());
  }

  private void withdraw(ServiceChange.KeptRunning change) {
    Outage open = ongoing.get(change.service());
    if (open != null && open.isLossOf(change.node())) {
      ongoing.remove(change.service());
      place(change.service(), List.of(change.node()), change.at());
      listener.withdrawn(open, change.at());
    }
  }

  /** The service keeps its placement. A repeated change has no effect. */
  private void freeze(ServiceChange.Frozen change) {
    ResourceId service = change.service();
    OutageLog.Service known = services.get(service);
    if (known == null
        || !known.nodes().contains(change.node())
        || (ongoing.containsKey(service) && !ongoing.get(service).unreachable())
        || (change.ended().isPresent() && !change.at().isAfter(known.changedAt()))) {
      return;
    }
    begin(
        Outage.open(
            service,
            Outage.Cause.WRITES_FROZEN,
            change.node(),
            shortened(change.detail()),
            change.at()));
    place(service, known.nodes(), Collections.max(List.of(known.changedAt(), change.at())));
    change.ended().ifPresent(at -> resume(service, Outage.Cause.WRITES_FROZEN, at, true));
  }

  /** The service keeps its placement. Any other outage takes precedence. */
  private void disconnect(ServiceChange.UplinkDown change) {
    ResourceId service = change.service();
    OutageLog.Service known = services.get(service);
    if (known != null
        && known.nodes().equals(List.of(change.node()))
        && !ongoing.containsKey(service)) {
      begin(
          Outage.open(
              service,
              Outage.Cause.UPLINK_LOST,
              change.node(),
              shortened(change.detail()),
              change.at()));
      place(service, known.nodes(), Collections.max(List.of(known.changedAt(), change.at())));
    }
  }

  private void resume(ResourceId service, Outage.Cause cause, Instant at, boolean resumed) {
    Outage open = ongoing.get(service);
    if (open != null && open.cause() == cause) {
      end(service, at, Optional.of(open.node()).filter(_ -> resumed));
      place(service, nodes(service), ended.getLast().ended().orElseThrow());
    }
  }

  /**
   * A new outage replaces that of a running service, and a failure replaces a planned interruption.
   */
  private void begin(Outage outage) {
    ResourceId service = outage.service();
    Outage open = ongoing.get(service);
    if (open != null
        && !open.frozen()
        && !open.unreachable()
        && (!open.cause().isPlanned() || outage.cause().isPlanned())) {
      return;
    }
    OutageLog.Service known = services.get(service);
    Outage next =
        known != null && outage.began().isBefore(known.changedAt())
            ? outage.beganAt(known.changedAt())
            : outage;
    if (open != null) {
      ended.add(open.endedAt(next.began(), Optional.empty()));
    }
    ongoing.put(service, next);
    place(service, List.of(), next.began());
    listener.began(next);
  }

  private boolean end(ResourceId service, Instant at, Optional<NodeName> on) {
    Outage open = ongoing.remove(service);
    if (open != null) {
      ended.add(open.endedAt(at, on));
      listener.ended(ended.getLast());
    }
    return open != null;
  }

  private List<NodeName> nodes(ResourceId service) {
    OutageLog.Service known = services.get(service);
    return known == null ? List.of() : known.nodes();
  }

  private void place(ResourceId service, List<NodeName> nodes, Instant at) {
    OutageLog.Service known = services.get(service);
    services.put(
        service, new OutageLog.Service(nodes, known == null ? at : known.trackedSince(), at));
  }

  private static String shortened(String detail) {
    return detail.codePointCount(0, detail.length()) <= MAX_DETAIL
        ? detail
        : detail.substring(0, detail.offsetByCodePoints(0, MAX_DETAIL)) + "...";
  }
}
