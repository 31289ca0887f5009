package ha.fencing;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.model.hardware.SensorReading;
import java.util.List;

/** A fence device that also reports the power supplies, fans and temperatures of its server. */
public interface BmcSensors {
  /** The maximum number of readings in a result. Faulty components are kept first. */
  int MAX_READINGS = 128;

  /** The outcome of a read. */
  sealed interface Result {}

  /**
   * The installed components. The list is empty if the BMC has no such sensors.
   *
   * @param groups the names of the redundancy sensors, which are listed only during a fault
   */
  record Readings(List<SensorReading> readings, List<String> groups) implements Result {
    public Readings {
      readings = List.copyOf(readings);
      groups = List.copyOf(groups);
    }
  }

  /** The server is not powered on, so its sensors have no meaning. */
  record PoweredOff() implements Result {}

  /**
   * The sensors could not be read. Do not retry soon if the cause is {@link Cause#lasting}, because
   * failed logins can lock the account that fencing needs.
   */
  record Failed(Cause cause, String detail) implements Result {}

  /**
   * Reads all sensors, one request at a time. Blocks until the deadline at most; allow a minute.
   *
   * <p>An interrupt, or any other operation of this process on the same BMC address, aborts the
   * read: it returns {@link Cause#CANCELLED} immediately, and logs out in the background. Keep the
   * device between reads, because it caches the list of sensors.
   */
  Result readSensors(Deadline deadline);
}
