package ha.host.bridge;

import java.util.List;

/** An interface of the host, and the Linux bridge to which it belongs. */
public record BridgePort(String name, String bridge) {
  public List<String> attach() {
    return List.of("ip", "link", "set", "dev", name, "master", bridge);
  }
}
