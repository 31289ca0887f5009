package ha.simulation.oracle;

import ha.core.api.view.ApiView;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.WatchdogReport;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.simulation.world.CoreObserver;
import ha.simulation.world.SimulatedDaemon;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Rule S17: in a settled cluster, each recorded attribute has the value that was set last. */
public final class AttributeRule implements CoreObserver {
  private final Map<SimulatedDaemon, Map<String, Optional<String>>> lastSet = new LinkedHashMap<>();

  @Override
  public void stepped(SimulatedDaemon daemon, CoreEvent event, List<CoreEffect> effects) {
    // The leader accepts only a few attributes from a witness.
    if (event instanceof CoreEvent.AttributeSet set
        && !daemon.definitions().witnesses().contains(daemon.machine().name())) {
      lastSet.computeIfAbsent(daemon, _ -> new TreeMap<>()).put(set.attribute(), set.value());
    }
  }

  /** The first attribute of a running daemon that has another value on the leader. */
  public Optional<String> mismatch(ApiView leader) {
    lastSet.keySet().removeIf(SimulatedDaemon::isDead);
    for (var daemon : lastSet.entrySet()) {
      for (var set : daemon.getValue().entrySet()) {
        Optional<String> recorded =
            recorded(leader, daemon.getKey().machine().name(), set.getKey());
        if (!recorded.equals(set.getValue())) {
          return Optional.of(
              "the attribute %s of %s is %s, but should be %s"
                  .formatted(
                      set.getKey(),
                      daemon.getKey().machine(),
                      recorded.orElse("absent"),
                      set.getValue().orElse("absent")));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> recorded(ApiView leader, NodeName node, String name) {
    if (HostProblem.isAttribute(name)) {
      // The leader keeps these outside the log.
      return Optional.ofNullable(leader.reports().get(node))
          .map(report -> report.attributes().get(name));
    }
    ClusterRecord record = leader.record();
    return name.equals(WatchdogReport.ATTRIBUTE)
        ? record.node(node).resetWithin().map(WatchdogReport::write)
        : Optional.ofNullable(record.attributes().get(node)).map(values -> values.get(name));
  }
}
