package ha.model.vm;

import java.util.List;
import java.util.regex.Pattern;

/** Distinguishes the bridges for VMs from those of libvirt's NAT networks and of containers. */
public final class NetworkBridges {
  private static final Pattern PRIVATE =
      Pattern.compile(
          "virbr\\d+|docker\\d+|docker_gwbridge|br-[0-9a-f]{12}|podman\\d+|"
              + VlanNetwork.BRIDGE_PATTERN);

  /** Ports of Xen guests and containers. Those of QEMU are recognized by their type. */
  private static final Pattern INTERNAL = Pattern.compile("vif\\d+\\.\\d+.*|veth.*|dummy\\d*");

  private NetworkBridges() {}

  /** True if no traffic leaves the host through the interface that has these files in sysfs. */
  public static boolean isInternalPort(String name, List<String> files) {
    return files.isEmpty() || files.contains("tun_flags") || INTERNAL.matcher(name).matches();
  }

  /**
   * True if the bridge is no choice for a VM: it reaches only its own host, or the cluster has
   * created it.
   */
  public static boolean isPrivate(String bridge) {
    return PRIVATE.matcher(bridge).matches();
  }
}
