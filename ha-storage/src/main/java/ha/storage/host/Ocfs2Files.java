package ha.storage.host;

import ha.model.volume.ManagedVolume;
import ha.storage.job.VolumeResources;
import java.io.IOException;
import java.util.regex.Pattern;

/** The host files that OCFS2 needs. */
public final class Ocfs2Files {
  public static final String CLUSTER_CONF = "/etc/ocfs2/cluster.conf";
  private static final String SYSCTL = "/etc/sysctl.d/90-ha-ocfs2.conf";

  private Ocfs2Files() {}

  /** The indentation and the empty lines are part of the format. */
  public static String clusterConf(ManagedVolume volume) {
    String cluster = VolumeResources.OCFS2_CLUSTER;
    StringBuilder text =
        new StringBuilder("cluster:\n\tname = %s\n\tnode_count = 2\n".formatted(cluster));
    int number = 0;
    for (ManagedVolume.Backing replica : volume.replicas()) {
      text.append(
          "\nnode:\n\tcluster = %s\n\tnumber = %d\n\tname = %s\n\tip_address = %s\n\tip_port = 7777\n"
              .formatted(cluster, ++number, replica.node(), replica.address()));
    }
    return text.toString();
  }

  /**
   * After a kernel bug in OCFS2, every user of the file system would otherwise hang for minutes.
   */
  static void install(StorageTools tools, ManagedVolume volume)
      throws IOException, InterruptedException {
    tools.host().write(SYSCTL, "kernel.panic_on_oops = 1\nkernel.panic = 10\n");
    tools.run("sysctl", "-p", SYSCTL);
    if (tools.host().read(CLUSTER_CONF).isEmpty()) {
      tools.host().write(CLUSTER_CONF, clusterConf(volume));
    }
  }

  /** Returns true if a file was missing, or had the address of a former link. */
  static boolean restore(StorageTools tools, ManagedVolume volume, ReplicationLinks links)
      throws IOException, InterruptedException {
    String old = tools.host().read(CLUSTER_CONF).orElse("");
    if (old.isEmpty() || (old.equals(clusterConf(volume)) && tools.host().read(SYSCTL).isEmpty())) {
      install(tools, volume);
      return true;
    }
    String next = old;
    for (ManagedVolume.Backing replica : volume.replicas()) {
      next =
          Pattern.compile(
                  "(?<=\tname = "
                      + Pattern.quote(replica.node().value())
                      + "\n\tip_address = )[\\d.]+")
              .matcher(next)
              .replaceFirst(found ->
                  links.wasLink(replica.node(), found.group()) ? replica.address() : found.group());
    }
    if (!next.equals(old)) {
      tools.host().write(CLUSTER_CONF, next);
    }
    return !next.equals(old);
  }
}
