package ha.storage.host;

import ha.model.volume.ManagedVolume;

/**
 * The text of a managed volume's file in {@code /etc/drbd.d}. It has no shared secret, because
 * {@code drbdadm} would pass that to {@code drbdsetup} as an argument (safety rule S12).
 */
public record DrbdConfigFile(ManagedVolume volume, boolean drbd9) {
  public static final String HANDLER = "had-fence-peer";

  static String path(ManagedVolume volume) {
    return "/etc/drbd.d/" + volume.name() + ".res";
  }

  /** The first line. A file without it is never changed or deleted. */
  static String mark(ManagedVolume volume) {
    return "# Managed volume " + volume.id() + ".";
  }

  /**
   * For the cluster's use: a Primary that loses its peer suspends its writes and asks the cluster.
   */
  public String withFencing(String handler) {
    return text(
        "resource-and-stonith",
        volume.hasClusterFileSystem(),
        "  handlers {\n    fence-peer \"" + handler + "\";\n  }\n");
  }

  /**
   * For a volume without data. The cluster does not know it yet, and would never resume its writes.
   */
  String withoutFencing() {
    return text("dont-care", true, "");
  }

  private String text(String fencingPolicy, boolean twoPrimaries, String handlers) {
    String fencing = "    fencing " + fencingPolicy + ";\n";
    return """
    %s Written by 'hactl volume'; 'replace-disk' overwrites your changes.
    resource %s {
      net {
        protocol C;
    %s    allow-two-primaries %s;
        after-sb-0pri disconnect;
        after-sb-1pri disconnect;
        after-sb-2pri disconnect;
        ping-int 3;
        ping-timeout 10;
        timeout 30;
        verify-alg crc32c;
      }
      disk {
    %s    on-io-error detach;
        resync-rate 10M;
        c-fill-target 1M;
      }
    %s%s%s%s}
    """
        .formatted(
            mark(volume),
            volume.name(),
            drbd9 ? fencing : "",
            twoPrimaries ? "yes" : "no",
            drbd9 ? "" : fencing,
            handlers,
            // Otherwise DRBD 9 promotes a replica when any program opens it.
            drbd9 ? "  options {\n    auto-promote no;\n  }\n" : "",
            host(0),
            host(1));
  }

  private String host(int index) {
    ManagedVolume.Backing replica = volume.replicas().get(index);
    String address =
        replica.address().contains(":")
            ? "ipv6 [" + replica.address() + "]"
            : "ipv4 " + replica.address();
    return """
      on %s {
        device %s;
        disk %s;
        meta-disk internal;
        address %s:%d;
    %s  }
    """
        .formatted(
            replica.node(),
            volume.device(),
            replica.path(),
            address,
            volume.port(),
            drbd9 ? "    node-id " + index + ";\n" : "");
  }
}
