package ha.api.metrics;

import ha.api.ClusterStatus;
import ha.api.NodeHardware;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeStatus;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.key.Spelling;
import java.util.List;

/** The hardware readings of all nodes. */
final class HardwareMetrics {
  private HardwareMetrics() {}

  static void add(ClusterStatus status, MetricFamilies families) {
    MetricFamily condition =
        families.gauge(
            "had_hardware_condition",
            "Condition of a hardware component: 0 ok, 1 warning, 2 critical, -1 unknown.");
    MetricFamily celsius =
        families.gauge("had_hardware_temperature_celsius", "Reading of a temperature sensor.");
    MetricFamily errors =
        families.gauge(
            "had_hardware_errors", "Number of errors that a disk or the memory reports.");
    MetricFamily unreadable =
        families.gauge(
            "had_hardware_unreadable_sources",
            "Number of sensor sources (BMC, kernel, SMART) without current readings.");
    for (NodeStatus node : status.nodes()) {
      String name = node.name().value();
      node.hardware().ifPresent(all -> unreadable.add(all.unreadable().size(), "node", name));
      for (Sensor sensor : node.hardware().map(NodeHardware::sensors).orElse(List.of())) {
        String[] labels = {
          "node", name, "component", Spelling.of(sensor.component()), "sensor", sensor.name()
        };
        condition.add(number(sensor.condition()), labels);
        MetricFamily values = sensor.component() == Component.TEMPERATURE ? celsius : errors;
        sensor.value().ifPresent(value -> values.add(value, labels));
      }
    }
  }

  private static int number(Condition condition) {
    return switch (condition) {
      case UNKNOWN -> -1;
      case OK -> 0;
      case WARNING -> 1;
      case CRITICAL -> 2;
    };
  }
}
