package ha.fencing.sensors;

import ha.fencing.BmcSensors;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the readings of one BMC, gives them unique names, and limits their size. */
public final class SensorList {
  private static final int MAX_NAME = 48;

  private final Map<String, Integer> nameCounts = new HashMap<>();
  private final List<SensorReading> parts = new ArrayList<>();
  private final List<SensorReading> groups = new ArrayList<>();

  /** Pass empty slots too, without a state, so that the names of the others do not change. */
  public void add(Component component, String name, Optional<SensorState> state) {
    reading(component, name, state).ifPresent(parts::add);
  }

  /**
   * Adds a redundancy sensor. It is reported only if it shows a fault that no part explains, such
   * as a removed power supply. Otherwise one fault would count twice.
   */
  public void addRedundancy(Component component, String name, Optional<SensorState> state) {
    reading(component, name, state).ifPresent(groups::add);
  }

  private Optional<SensorReading> reading(
      Component component, String name, Optional<SensorState> state) {
    String plain = name.replaceAll("[^ -~]|#", " ").strip();
    String base =
        plain.isEmpty() ? "unnamed" : plain.substring(0, Math.min(plain.length(), MAX_NAME));
    int count = nameCounts.merge(component + base, 1, Integer::sum);
    String unique = count == 1 ? base : base + " #" + count;
    return state.map(
        s -> new SensorReading(component, unique, s.condition(), s.detail(), s.celsius()));
  }

  /** Whether a component of this kind was added. */
  public boolean has(Component component) {
    return parts.stream().anyMatch(part -> part.component() == component);
  }

  /** The readings, with the most severe first. */
  public BmcSensors.Readings result() {
    return new BmcSensors.Readings(
        Stream.concat(parts.stream(), groups.stream().filter(this::isUnexplainedFault))
            .sorted(
                Comparator.comparingInt(SensorList::severity)
                    .reversed()
                    .thenComparing(SensorReading::component))
            .limit(BmcSensors.MAX_READINGS)
            .toList(),
        groups.stream().filter(this::isUnexplainedFault).map(SensorReading::name).toList());
  }

  private boolean isUnexplainedFault(SensorReading group) {
    return severity(group) > 0
        && parts.stream()
            .noneMatch(p -> p.component() == group.component() && severity(p) >= severity(group));
  }

  private static int severity(SensorReading reading) {
    return switch (reading.condition()) {
      case CRITICAL -> 2;
      case WARNING -> 1;
      case OK -> 0;
      case UNKNOWN -> -1;
    };
  }
}
