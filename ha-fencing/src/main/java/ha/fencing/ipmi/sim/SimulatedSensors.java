package ha.fencing.ipmi.sim;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The hardware that a simulated BMC monitors. Thread-safe. */
public final class SimulatedSensors {
  /** A part that can fail. */
  public enum Part {
    POWER_SUPPLY_1("PSU 1"),
    POWER_SUPPLY_2("PSU 2"),
    FAN("Fan 1"),
    TEMPERATURE("Inlet Temp");

    private final String sensorName;

    Part(String sensorName) {
      this.sensorName = sensorName;
    }

    public String sensorName() {
      return sensorName;
    }
  }

  private final Set<Part> failed = ConcurrentHashMap.newKeySet();
  private final Set<Part> removed = ConcurrentHashMap.newKeySet();

  /** Makes the part's sensor critical. */
  public void fail(Part part) {
    failed.add(part);
  }

  public void repair(Part part) {
    failed.remove(part);
    removed.remove(part);
  }

  /** Leaves the part's slot empty until {@link #repair}. */
  public void remove(Part part) {
    removed.add(part);
    failed.add(part);
  }

  public boolean isRemoved(Part part) {
    return removed.contains(part);
  }

  public boolean hasRedundantPower() {
    return !hasFailed(Part.POWER_SUPPLY_1) && !hasFailed(Part.POWER_SUPPLY_2);
  }

  public boolean hasFailed(Part part) {
    return failed.contains(part);
  }

  public int celsius() {
    return hasFailed(Part.TEMPERATURE) ? 55 : 22;
  }

  public int fanRpm() {
    return hasFailed(Part.FAN) ? 0 : 6000;
  }
}
