package ha.model.vm;

import ha.model.Sha256;

/** A VLAN on the uplink of the bridge {@code parent}. Each node creates a further bridge for it. */
public record VlanNetwork(String parent, int tag) {
  static final String BRIDGE_PATTERN = "hb\\d{1,4}-.+";

  public String bridge() {
    return name("hb");
  }

  /** The VLAN interface that connects {@link #bridge} to the uplink. */
  public String port() {
    return name("hv");
  }

  /** Linux allows 15 characters. */
  private String name(String prefix) {
    return prefix
        + tag
        + "-"
        + (parent.length() <= 8 ? parent : Sha256.hex(parent).substring(0, 8));
  }
}
