package ha.core.evacuation;

import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.UplinkSettings;
import ha.model.ledger.ClusterUplinks;
import ha.model.vm.UplinkState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measures how long each node has been faulty, healthy, or less healthy than another node. */
final class HealthTimers {
  private record Route(NodeName source, NodeName target) {}

  /** The time of the loss separates two losses between which no check ran. */
  private record UplinkRoute(Route route, String network, Optional<Instant> lostSince) {}

  private final Map<NodeName, MonoTime> faulty = new HashMap<>();
  private final Map<NodeName, MonoTime> healthy = new HashMap<>();
  private final Map<Route, MonoTime> better = new HashMap<>();
  private final Map<UplinkRoute, MonoTime> connected = new HashMap<>();
  private final Map<NodeName, MonoTime> hanging = new HashMap<>();
  private final Map<List<?>, MonoTime> withoutProgress = new HashMap<>();
  private Duration uplinkDelay = Duration.ZERO;
  private MonoTime now = new MonoTime(0);
  private Duration delay = Duration.ZERO;

  void observe(HealthComparison health, MonoTime at) {
    now = at;
    delay = health.settings().delay();
    Set<NodeName> nodes = health.nodes().keySet();
    List<NodeName> sources = nodes.stream().filter(node -> !health.faults(node).isEmpty()).toList();
    update(faulty, sources);
    update(healthy, nodes.stream().filter(health::isHealthy).toList());
    update(
        better,
        sources.stream()
            .flatMap(source -> nodes.stream().map(target -> new Route(source, target)))
            .filter(route -> health.objection(route.source(), route.target()).isEmpty())
            .toList());
  }

  /** Call this after {@link #observe}. */
  void observeUplinks(ClusterUplinks uplinks, UplinkSettings settings) {
    uplinkDelay = settings.delay();
    List<UplinkRoute> routes = new ArrayList<>();
    uplinks
        .nodes()
        .forEach((source, report) ->
            report
                .networks()
                .forEach((network, state) -> {
                  for (NodeName target : uplinks.nodes().keySet()) {
                    if (state == UplinkState.LOST
                        && uplinks.on(target).state(network) == UplinkState.UP) {
                      routes.add(
                          new UplinkRoute(
                              new Route(source, target), network, report.lostSince(network)));
                    }
                  }
                }));
    update(connected, routes);
  }

  /** Whether the target has had one of the networks that the source has lost for the delay. */
  boolean staysConnected(NodeName source, NodeName target, List<String> networks) {
    return connected.entrySet().stream()
        .anyMatch(since ->
            since.getKey().route().equals(new Route(source, target))
                && networks.contains(since.getKey().network())
                && now.since(since.getValue()).compareTo(uplinkDelay) >= 0);
  }

  private <K> void update(Map<K, MonoTime> since, List<K> current) {
    since.keySet().retainAll(current);
    current.forEach(key -> since.putIfAbsent(key, now));
  }

  private <K> boolean hasLasted(Map<K, MonoTime> since, K key) {
    return now.since(since.getOrDefault(key, now)).compareTo(delay) >= 0;
  }

  boolean staysFaulty(NodeName node) {
    return hasLasted(faulty, node);
  }

  boolean staysHealthy(NodeName node) {
    return hasLasted(healthy, node);
  }

  boolean staysBetter(NodeName source, NodeName target) {
    return hasLasted(better, new Route(source, target));
  }

  /** Call this after {@link #observe}. */
  void observeDisks(HangingDisks disks) {
    List<NodeName> nodes = disks.nodes();
    update(hanging, nodes);
    update(withoutProgress, nodes.stream().<List<?>>map(disks::migrationProgress).toList());
  }

  boolean keepsHanging(NodeName node, Duration timeout) {
    return now.since(hanging.getOrDefault(node, now)).compareTo(timeout) >= 0;
  }

  boolean isStuck(List<?> progress, Duration timeout) {
    return now.since(withoutProgress.getOrDefault(progress, now)).compareTo(timeout) >= 0;
  }
}
