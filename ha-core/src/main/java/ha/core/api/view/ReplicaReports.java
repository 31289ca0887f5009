package ha.core.api.view;

import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.api.Replica.Staleness;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.core.controller.plan.PausedMonitors;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.history.OperationOutcome;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides whether the report of a replica is current. Every view gets its replicas from here. */
public final class ReplicaReports {
  /**
   * Each operation refreshes the report. This covers the gap until the recurring monitor starts.
   */
  private static final Duration FRESH = Duration.ofSeconds(15);

  private final ApiView view;
  private final Optional<PausedMonitors> paused;

  public ReplicaReports(ApiView view) {
    this.view = view;
    this.paused = view.definitions().map(PausedMonitors::new);
  }

  /** The replicas by resource. */
  public SortedMap<String, ReplicaSet> all() {
    return ReplicaSet.all(attributes());
  }

  /** The recorded attributes of all nodes, after {@link #correct}. */
  public NodeAttributes attributes() {
    SortedMap<NodeName, SortedMap<String, String>> all = new TreeMap<>();
    Set<NodeName> nodes = new TreeSet<>(view.record().nodes().keySet());
    nodes.addAll(view.record().attributes().keySet());
    for (NodeName node : nodes) {
      SortedMap<String, String> values = new TreeMap<>(recorded(node));
      correct(node, values);
      if (!values.isEmpty() || view.record().attributes().containsKey(node)) {
        all.put(node, values);
      }
    }
    return new NodeAttributes(all);
  }

  /** Replaces the replica reports in a node's attributes with the facts that are known now. */
  public void correct(NodeName node, SortedMap<String, String> attributes) {
    for (ResourceId volume : volumes(node)) {
      boolean marked =
          view.record().override(OperatorOverride.ReplicaBehind.key(volume, node)).isPresent();
      String name = Replica.PREFIX + volume;
      report(volume, node)
          .map(words -> marked ? Replica.asMarked(words) : words)
          .ifPresentOrElse(words -> attributes.put(name, words), () -> attributes.remove(name));
    }
  }

  /** Includes replicas that may run although their reports were dropped from the cluster state. */
  private Set<ResourceId> volumes(NodeName node) {
    Set<ResourceId> volumes = new TreeSet<>();
    Set<ResourceId> kept = view.record().node(node).keeps();
    boolean mayRun =
        view.standing(node) == Standing.LOST
            || (node.equals(view.self()) && view.leader().isEmpty());
    view.record().volumes().stream()
        .filter(volume -> mayRun && volume.on(node).isPresent())
        .forEach(volume -> volumes.add(volume.name()));
    for (var primitive : view.definitions().map(Definitions::primitives).orElse(List.of())) {
      String name = Replica.PREFIX + primitive.id();
      if (recorded(node).containsKey(name)
          || live(node).containsKey(name)
          || (isDaemonStopped(node)
              && kept.contains(primitive.id())
              && DrbdVolumes.isOne(primitive))) {
        volumes.add(primitive.id());
      }
    }
    return volumes;
  }

  private Optional<String> report(ResourceId volume, NodeName node) {
    String name = Replica.PREFIX + volume;
    String words = live(node).getOrDefault(name, recorded(node).getOrDefault(name, ""));
    if (node.equals(view.self()) && view.leader().isEmpty() && !live(node).containsKey(name)) {
      // The replica has stopped since the last leader, or this daemon has not probed it yet.
      List<OperationRecord> history = history(view.own(), volume);
      return !history.isEmpty() && InstanceStates.of(history) == ResourceStatus.State.STOPPED
          ? Optional.empty()
          : Optional.of(Replica.asStale(words, Staleness.NOT_MONITORED));
    }
    return Optional.of(
        staleness(volume, node).map(why -> Replica.asStale(words, why)).orElse(words));
  }

  private Optional<Staleness> staleness(ResourceId volume, NodeName node) {
    NodeReport report = view.reports().get(node);
    if (report == null && (view.leader().isEmpty() || view.standing(node) != Standing.MEMBER)) {
      return Optional.of(isDaemonStopped(node) ? Staleness.DAEMON_STOPPED : Staleness.UNREACHABLE);
    }
    if (paused.filter(monitors -> monitors.include(volume, node, view.record())).isPresent()) {
      return Optional.of(Staleness.NOT_MONITORED);
    }
    List<OperationRecord> history = report == null ? List.of() : history(report, volume);
    if (history.isEmpty()) {
      return Optional.empty();
    }
    OperationRecord last = history.getLast();
    if (last.operation().equals("monitor") && OperationOutcome.of(last).isFailure()) {
      return Optional.of(Staleness.MONITOR_FAILED);
    }
    boolean monitored = history.stream().anyMatch(result -> !result.interval().isZero());
    boolean fresh = last.lastChange().map(at -> at.plus(FRESH).isAfter(view.at())).orElse(false);
    return monitored || fresh ? Optional.empty() : Optional.of(Staleness.NOT_MONITORED);
  }

  private boolean isDaemonStopped(NodeName node) {
    return DaemonAbsence.is(view.record().node(node));
  }

  private static List<OperationRecord> history(NodeReport report, ResourceId volume) {
    return report.history().stream()
        .filter(result -> result.resource().base().equals(volume.value()))
        .toList();
  }

  private SortedMap<String, String> live(NodeName node) {
    return node.equals(view.self()) ? view.own().attributes() : Collections.emptySortedMap();
  }

  private SortedMap<String, String> recorded(NodeName node) {
    return view.record().attributes().getOrDefault(node, Collections.emptySortedMap());
  }
}
