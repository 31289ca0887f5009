package ha.agents.hardware;

import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads md RAID arrays, EDAC memory controllers and bonds from sysfs. */
record KernelSensors(Path sys, ErrorGrowth growth) {
  /** Healthy memory also has an occasional corrected error. */
  private static final int CORRECTED_ERRORS_PER_DAY = 10;

  List<SensorReading> read() {
    return Stream.of(
            // Only running arrays with redundancy have the file "degraded".
            devices("block", "md/degraded").map(KernelSensors::raid),
            devices("devices/system/edac/mc", "ce_count").map(this::memory),
            devices("class/net", "bonding/slaves").flatMap(bond -> bond(bond).stream()))
        .flatMap(Function.identity())
        .toList();
  }

  private Stream<Path> devices(String directory, String file) {
    return SysFs.list(sys.resolve(directory)).stream().filter(d -> Files.exists(d.resolve(file)));
  }

  private static SensorReading raid(Path array) {
    Optional<Long> missing = SysFs.count(array.resolve("md/degraded"));
    if (missing.isEmpty()) {
      return reading(Component.RAID, array, Condition.UNKNOWN, "cannot read the array's state");
    }
    if (missing.get() == 0) {
      return reading(Component.RAID, array, Condition.OK, "");
    }
    return SysFs.text(array.resolve("md/sync_action")).equals("recover")
        ? reading(Component.RAID, array, Condition.WARNING, "degraded, rebuilding")
        : reading(
            Component.RAID, array, Condition.CRITICAL, "degraded, missing disks: " + missing.get());
  }

  private SensorReading memory(Path controller) {
    Optional<Long> corrected = SysFs.count(controller.resolve("ce_count"));
    Optional<Long> uncorrected = SysFs.count(controller.resolve("ue_count"));
    if (corrected.isEmpty() || uncorrected.isEmpty()) {
      return reading(
          Component.MEMORY, controller, Condition.UNKNOWN, "cannot read the error counts");
    }
    String name = SysFs.name(controller);
    long recent = growth.observe(name, corrected.get());
    Condition condition = Condition.OK;
    String detail = "";
    if (uncorrected.get() > 0) {
      condition = Condition.CRITICAL;
      detail = "uncorrected errors: " + uncorrected.get();
    } else if (recent >= CORRECTED_ERRORS_PER_DAY) {
      condition = Condition.WARNING;
      detail = "corrected errors in the last 24 hours: " + recent;
    }
    double total = (double) corrected.get() + uncorrected.get();
    return new SensorReading(Component.MEMORY, name, condition, detail, Optional.of(total));
  }

  /** Empty for a bond without links, such as the bond0 that loading the driver creates. */
  private static Optional<SensorReading> bond(Path bond) {
    String names = SysFs.text(bond.resolve("bonding/slaves"));
    if (names.isEmpty()) {
      return Optional.empty();
    }
    List<String> links = List.of(names.split("\\s+", -1));
    List<String> down = new ArrayList<>();
    for (String link : links) {
      String state = SysFs.text(bond.resolveSibling(link).resolve("bonding_slave/mii_status"));
      if (state.isEmpty()) {
        return Optional.of(
            reading(Component.BOND, bond, Condition.UNKNOWN, "cannot read the state of " + link));
      }
      if (!state.equals("up") || hasNoCarrier(bond.resolveSibling(link))) {
        down.add(link);
      }
    }
    if (down.isEmpty()) {
      return Optional.of(reading(Component.BOND, bond, Condition.OK, ""));
    }
    Condition condition = down.size() == links.size() ? Condition.CRITICAL : Condition.WARNING;
    String detail =
        "%d of %d links down: %.80s".formatted(down.size(), links.size(), String.join(", ", down));
    return Optional.of(reading(Component.BOND, bond, condition, detail));
  }

  /** A bond without link monitoring reports every link as up. */
  private static boolean hasNoCarrier(Path link) {
    // The carrier of a disabled interface cannot be read.
    return SysFs.text(link.resolve("carrier")).equals("0")
        || SysFs.text(link.resolve("operstate")).equals("down");
  }

  private static SensorReading reading(
      Component kind, Path device, Condition condition, String detail) {
    return new SensorReading(kind, SysFs.name(device), condition, detail, Optional.empty());
  }
}
