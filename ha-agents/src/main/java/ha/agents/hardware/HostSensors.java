package ha.agents.hardware;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Condition;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * The hardware that the operating system monitors. Keep one instance, because it tracks the growth
 * of error counters. Call each method from one platform thread at a time.
 */
public final class HostSensors {
  /** The limit for each read method. Faulty components take priority. */
  private static final int MAX_READINGS = 64;

  private final KernelSensors kernel;
  private final DiskSensors disks;

  /** {@code sys} and {@code usr/sbin/smartctl} are looked up below {@code root}, normally "/". */
  public HostSensors(Path root) {
    this(root, CommandRunner.system(CommandJournal.none()), MonoClock.SYSTEM);
  }

  HostSensors(Path root, Commands commands, MonoClock clock) {
    this.kernel = new KernelSensors(root.resolve("sys"), new ErrorGrowth(clock));
    this.disks = new DiskSensors(root, commands, clock);
  }

  /** Reads RAID arrays, memory and bonds from sysfs. This is cheap. */
  public List<SensorReading> readKernel() {
    return limited(kernel.read());
  }

  /** The stable names of the internal disks. This needs no smartctl, and wakes no disk. */
  public List<String> installedDisks() {
    return InstalledDisks.in(kernel.sys());
  }

  /** Runs smartctl, if it is installed, for each physical disk. Each run can take 30 seconds. */
  public List<SensorReading> readDisks() throws InterruptedException {
    return limited(disks.read());
  }

  private static List<SensorReading> limited(List<SensorReading> readings) {
    List<Condition> order =
        List.of(Condition.CRITICAL, Condition.WARNING, Condition.OK, Condition.UNKNOWN);
    return readings.stream()
        .sorted(Comparator.comparingInt(reading -> order.indexOf(reading.condition())))
        .limit(MAX_READINGS)
        .toList();
  }
}
