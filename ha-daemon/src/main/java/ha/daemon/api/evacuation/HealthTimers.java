package ha.daemon.api.evacuation;

import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Measures how long each node has been faulty, healthy, or less healthy than another node. */
final class HealthTimers {
  private record Route(NodeName source, NodeName target) {}

  private final Map<NodeName, MonoTime> faulty = new HashMap<>();
  private final Map<NodeName, MonoTime> healthy = new HashMap<>();
  private final Map<Route, MonoTime> better = new HashMap<>();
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
}
