package ha.api;

import ha.model.DeviceId;
import ha.model.NodeName;
import java.util.List;

/**
 * Changes the password of a fence device on all nodes.
 *
 * @param atDevice true to also change it on the device; false if the device already has it
 * @param without offline nodes that are skipped
 */
public record FencePasswordChange(
    DeviceId device, String password, boolean atDevice, List<NodeName> without) {
  public FencePasswordChange {
    without = List.copyOf(without);
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "FencePasswordChange of " + device;
  }
}
