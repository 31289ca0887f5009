package ha.model.vm;

import java.util.regex.Pattern;

/** Distinguishes the bridges for VMs from those of libvirt's NAT networks and of containers. */
public final class NetworkBridges {
  private static final Pattern PRIVATE =
      Pattern.compile("virbr\\d+|docker\\d+|docker_gwbridge|br-[0-9a-f]{12}|podman\\d+");

  private NetworkBridges() {}

  /** True if the bridge reaches only its own host, so that a VM could not take it along. */
  public static boolean isPrivate(String bridge) {
    return PRIVATE.matcher(bridge).matches();
  }
}
