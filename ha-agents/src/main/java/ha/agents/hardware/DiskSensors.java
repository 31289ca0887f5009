package ha.agents.hardware;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Queries SMART data with smartctl 7.0 or later. The exit bits are those of smartctl(8). */
final class DiskSensors {
  private static final Pattern DISK = Pattern.compile("sd[a-z]+|nvme\\d+n\\d+");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_DISKS = 128;
  private static final int NOT_OPENED = 0b11;
  private static final int FAILING = 1 << 3;
  private static final int BELOW_THRESHOLD = 1 << 4;

  /** The exit status that we request for a sleeping disk. No error has this status. */
  private static final int ASLEEP = 3;

  private final Path root;
  private final Path smartctl;
  private final Commands commands;
  private final MonoClock clock;
  private final ErrorGrowth growth;
  private final Map<String, SensorReading> latest = new TreeMap<>();

  /** Disks that block a process that cannot be killed. Each further query would add another. */
  private final Set<String> blocked = new HashSet<>();

  DiskSensors(Path root, Commands commands, MonoClock clock) {
    this.root = root;
    this.smartctl = root.resolve("usr/sbin/smartctl");
    this.commands = commands;
    this.clock = clock;
    this.growth = new ErrorGrowth(clock);
  }

  List<SensorReading> read() throws InterruptedException {
    if (!Files.isExecutable(smartctl)) {
      return List.of();
    }
    List<String> disks =
        SysFs.list(root.resolve("sys/block")).stream()
            .map(SysFs::name)
            .filter(name -> DISK.matcher(name).matches() && !attribute(name, "size").equals("0"))
            .limit(MAX_DISKS)
            .toList();
    latest.keySet().retainAll(disks);
    blocked.retainAll(disks);
    for (String disk : disks) {
      if (!blocked.contains(disk)) {
        query(disk).ifPresent(reading -> latest.put(disk, reading));
      }
    }
    return List.copyOf(latest.values());
  }

  private String attribute(String disk, String file) {
    return SysFs.text(root.resolve("sys/block").resolve(disk).resolve(file));
  }

  private Optional<SensorReading> query(String disk) throws InterruptedException {
    // Opening a device that the kernel has suspended would already wake it.
    if (attribute(disk, "device/power/runtime_status").equals("suspended")) {
      return Optional.of(asleep(disk));
    }
    return switch (commands.run(command(disk), clock.now().plus(TIMEOUT))) {
      case CommandOutcome.Exited exited -> interpret(disk, exited.code(), exited.output());
      case CommandOutcome.Expired expired -> {
        if (!expired.survivors().isEmpty()) {
          blocked.add(disk);
        }
        yield Optional.of(unknown(disk, "smartctl timed out"));
      }
      case CommandOutcome.Signalled _, CommandOutcome.NotStarted _ ->
          Optional.of(unknown(disk, "smartctl could not run"));
    };
  }

  private Command command(String disk) {
    // The detection of the device type can wake an ATA disk.
    String type = attribute(disk, "device/vendor").equals("ATA") ? "sat" : "auto";
    List<String> arguments =
        List.of(
            smartctl.toString(),
            "--json=c",
            "--nocheck=standby," + ASLEEP,
            "--device=" + type,
            "--health",
            "--attributes",
            "--log=error",
            root.resolve("dev").resolve(disk).toString());
    return Command.of(arguments, new TreeMap<>(Map.of("LC_ALL", "C"))).forParsing();
  }

  /** Empty for a disk without SMART, such as a virtual disk. */
  private Optional<SensorReading> interpret(String disk, int status, String output) {
    if (status == ASLEEP) {
      return Optional.of(asleep(disk));
    }
    Optional<SmartReport> parsed = SmartReport.parse(output);
    if (parsed.isEmpty()) {
      return Optional.of(
          unknown(disk, "smartctl returned no JSON; version 7.0 or later is needed"));
    }
    SmartReport report = parsed.get();
    if (report.passed().isPresent() || (status & (FAILING | BELOW_THRESHOLD)) != 0) {
      return Optional.of(assess(disk, status, report));
    }
    return ((status & NOT_OPENED) != 0 || latest.containsKey(disk))
        ? Optional.of(
            unknown(disk, report.message().isEmpty() ? "no SMART status" : report.message()))
        : Optional.empty();
  }

  private SensorReading assess(String disk, int status, SmartReport report) {
    // A replacement disk can get the same name, but not the same WWID.
    long recent =
        growth.observe(
            disk + attribute(disk, "device/wwid") + attribute(disk, "wwid"), report.errors());
    Condition condition = Condition.WARNING;
    String detail = "";
    if ((status & FAILING) != 0 || !report.passed().orElse(true)) {
      condition = Condition.CRITICAL;
      detail = "the disk reports that it is failing";
    } else if ((status & BELOW_THRESHOLD) != 0) {
      detail = "a SMART attribute has reached its failure threshold";
    } else if (report.unreadableSectors() > 0) {
      detail = "unreadable sectors: " + report.unreadableSectors();
    } else if (recent > 0) {
      detail = "new errors in the last 24 hours: " + recent;
    } else {
      condition = Condition.OK;
    }
    return new SensorReading(
        Component.DISK, disk, condition, detail, Optional.of((double) report.errors()));
  }

  private SensorReading asleep(String disk) {
    return latest.getOrDefault(disk, unknown(disk, "the disk is in standby"));
  }

  private static SensorReading unknown(String disk, String detail) {
    return new SensorReading(Component.DISK, disk, Condition.UNKNOWN, detail, Optional.empty());
  }
}
