package ha.agents.hardware;

import ha.model.hardware.SensorReading;
import java.nio.file.Path;
import java.util.List;

/** The hardware that the operating system monitors. For use by one thread at a time. */
public final class HostSensors {
  /** {@code sys} and {@code usr/sbin/smartctl} are looked up below {@code root}, normally "/". */
  public HostSensors(Path root) {}

  /** Reads RAID arrays, memory and bonds from sysfs. This is cheap. */
  public List<SensorReading> readKernel() {
    throw new UnsupportedOperationException();
  }

  /** Runs smartctl for each physical disk. This can take seconds for each disk. */
  public List<SensorReading> readDisks() throws InterruptedException {
    throw new UnsupportedOperationException();
  }
}
