package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.NodeHardware;
import ha.api.NodeHardware.Sensor;
import ha.api.NodeStatus;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.key.Spelling;
import java.util.ArrayList;
import java.util.List;

/** One line about the hardware of each node, or every reading if {@code detailed}. */
record HardwareView(ClusterStatus status, boolean detailed) {
  void onto(Page page) {
    if (status.nodes().stream().allMatch(node -> node.hardware().isEmpty())) {
      return;
    }
    page.heading("Hardware");
    for (NodeStatus node : status.nodes()) {
      node.hardware()
          .ifPresent(hardware -> {
            page.add(
                Line.of("  "),
                Line.of("    "),
                Line.of(Tone.STRONG, node.name() + ": ").plus(summary(hardware)));
            if (detailed) {
              readings(hardware).onto(page, 4);
            }
          });
    }
  }

  private static Line summary(NodeHardware hardware) {
    List<Line> parts = new ArrayList<>();
    for (Condition condition : Condition.values()) {
      long count = hardware.sensors().stream().filter(s -> s.condition() == condition).count();
      if (count > 0) {
        parts.add(Line.of(tone(condition), count + " " + Spelling.of(condition)));
      }
    }
    hardware
        .unreadable()
        .forEach(gap ->
            parts.add(
                Line.of(
                    Tone.WARNING,
                    "no " + gap.source().text() + " readings" + (gap.failed() ? "" : " yet"))));
    return parts.isEmpty() ? Line.of(Tone.FAINT, "no sensors found") : Line.join(", ", parts);
  }

  private static Table readings(NodeHardware hardware) {
    Table table = new Table(Table.KEEP, Table.KEEP, Table.KEEP, Table.KEEP, Table.KEEP);
    for (Sensor sensor : hardware.sensors()) {
      String value =
          sensor
              .value()
              .map(n ->
                  sensor.component() == Component.TEMPERATURE
                      ? n + " °C"
                      : Phrases.counted(n, "error"))
              .orElse("");
      table.row(
          Line.of(sensor.component().text()),
          Line.of(sensor.name()),
          Line.of(tone(sensor.condition()), Spelling.of(sensor.condition())),
          Line.of(value),
          Line.of(Tone.FAINT, sensor.detail()));
    }
    return table;
  }

  private static Tone tone(Condition condition) {
    return switch (condition) {
      case OK -> Tone.GOOD;
      case WARNING -> Tone.WARNING;
      case CRITICAL -> Tone.BAD;
      case UNKNOWN -> Tone.FAINT;
    };
  }
}
