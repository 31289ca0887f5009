package ha.core.evacuation;

import ha.api.NodeHardware;
import ha.api.NodeHardware.Sensor;
import ha.core.api.status.HardwareReadings;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.hardware.HardwareSettings;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the hardware of the online nodes. */
record HealthComparison(SortedMap<NodeName, NodeHardware> nodes, HardwareSettings settings) {
  static HealthComparison of(ApiView view, HardwareSettings settings) {
    SortedMap<NodeName, NodeHardware> nodes = new TreeMap<>();
    for (NodeName node : view.reports().keySet()) {
      new HardwareReadings(view).of(node).ifPresent(hardware -> nodes.put(node, hardware));
    }
    return new HealthComparison(nodes, settings);
  }

  private NodeHardware hardware(NodeName node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  /** The faults that are a reason to leave the node. */
  List<Sensor> faults(NodeName node) {
    return hardware(node).sensors().stream()
        .filter(sensor -> settings.isSerious(sensor.component(), sensor.condition()))
        .toList();
  }

  List<String> faultLabels(NodeName node) {
    return faults(node).stream().map(Sensor::label).toList();
  }

  boolean isHealthy(NodeName node) {
    return faults(node).isEmpty() && unreadable(node).isEmpty();
  }

  /** Disks are no reason to move, so missing SMART data does not matter. */
  private Optional<NodeHardware.Source> unreadable(NodeName node) {
    return hardware(node).unreadable().stream()
        .map(NodeHardware.Unreadable::source)
        .filter(source -> source != NodeHardware.Source.SMART)
        .findFirst();
  }

  /** Why {@code target} is not clearly healthier than the faulty node {@code source}. */
  Optional<String> objection(NodeName source, NodeName target) {
    List<Component> failing = faults(source).stream().map(Sensor::component).toList();
    for (Sensor fault : hardware(target).faults()) {
      // In a hot room, the second node reaches its critical threshold a little later.
      if (fault.condition() == Condition.CRITICAL
          || failing.contains(fault.component())
          || faults(target).contains(fault)) {
        return Optional.of(target + " also has a hardware fault (" + fault.label() + ")");
      }
    }
    return unreadable(target)
        .map(NodeHardware.Source::text)
        .or(() ->
            failing.stream()
                .filter(kind -> !isKnown(target, kind))
                .map(Component::text)
                .findFirst())
        .map(what -> "the " + what + " readings of " + target + " are unknown");
  }

  private boolean isKnown(NodeName node, Component kind) {
    List<Condition> conditions =
        hardware(node).sensors().stream()
            .filter(sensor -> sensor.component() == kind)
            .map(Sensor::condition)
            .toList();
    return !conditions.isEmpty() && !conditions.contains(Condition.UNKNOWN);
  }
}
