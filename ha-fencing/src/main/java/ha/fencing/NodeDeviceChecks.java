package ha.fencing;

import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;

/** The result of checking a node's fence devices without changing the power state. */
public record NodeDeviceChecks(NodeName node, List<DeviceCheck> devices) {
  public NodeDeviceChecks {
    devices = List.copyOf(devices);
  }

  /**
   * The result for one device.
   *
   * @param level the fence level, starting at 1
   */
  public record DeviceCheck(int level, DeviceId device, FenceResult result, Duration took) {}

  /** Whether every device works. */
  public boolean allWork() {
    return !devices.isEmpty() && devices.stream().allMatch(d -> d.result().success());
  }
}
