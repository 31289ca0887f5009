package ha.host.bridge;

import ha.host.ToolText;
import java.util.List;

/** An interface of the host, and the Linux bridge to which it belongs. */
public record BridgePort(String name, String bridge) {
  public List<String> attach() {
    return List.of("ip", "link", "set", "dev", name, "master", bridge);
  }

  /**
   * Attaches and enables a TAP interface without changing the bridge. A bridge adopts the lowest
   * MAC address and the lowest MTU of its ports, so the interface first gets the highest possible
   * ones.
   */
  public List<String> attachWithoutSideEffects() {
    return ToolText.concat(attach(), "address", "fe:ff:ff:ff:ff:ff", "mtu", "65521", "up");
  }
}
