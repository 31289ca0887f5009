package ha.cli.command.volume;

import ha.api.RequestError;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.cli.CommandFailure;
import ha.model.NodeName;
import ha.model.Sizes;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where new logical volumes go. */
public final class StorageOptions {
  @Option(
      names = "--disk",
      paramLabel = "[NODE=]DEVICE",
      description =
          "Blank disk on which to create an LVM volume group. Repeat the option with NODE= if the"
              + " nodes use different names.")
  private List<String> disks = new ArrayList<>();

  @Option(
      names = "--vg",
      paramLabel = "[NODE=]NAME",
      description =
          "Existing LVM volume group (default: the one that the cluster has created, or the only"
              + " one). Repeat the option with NODE= if the nodes use different names.")
  private List<String> volumeGroups = new ArrayList<>();

  /** The options that only new volumes have. */
  public static final class NodePairOptions {
    @Option(
        names = "--nodes",
        split = ",",
        paramLabel = "NODE",
        description =
            "The two nodes that get a replica. With more than two servers, a volume needs this"
                + " option, and a VM gets those with the most room.")
    private List<NodeName> nodes = new ArrayList<>();

    @Option(
        names = "--link",
        paramLabel = "NUMBER",
        description = "Cluster link for the replication, counted from 0 (default: the last link).")
    private @Nullable Integer link;
  }

  public StorageTarget target(NodePairOptions pair) {
    return target("--disk", disks, volumeGroups, pair);
  }

  /** {@code option} is the name of the option that has given the {@code disks}. */
  public static StorageTarget target(
      String option, List<String> disks, List<String> volumeGroups, NodePairOptions pair) {
    SortedMap<String, String> byNode = new TreeMap<>();
    for (String disk : disks) {
      int equals = disk.startsWith("/") ? -1 : disk.indexOf('=');
      if (byNode.put(
              equals < 0 ? StorageTarget.ALL_NODES : disk.substring(0, equals),
              disk.substring(equals + 1))
          != null) {
        throw usage(
            option + " is given twice for the same node",
            "write " + option + " NODE=DEVICE once for each node");
      }
    }
    Optional<String> groups = volumeGroups.stream().reduce((one, other) -> one + "," + other);
    StorageTarget target =
        new StorageTarget(pair.nodes, groups, byNode, Optional.ofNullable(pair.link));
    if (groups.isPresent() && target.volumeGroups().size() < groups.get().split(",", -1).length) {
      throw usage(
          "--vg is given twice for the same node", "write --vg NODE=NAME once for each node");
    }
    if (target.volumeGroups().keySet().stream()
        .anyMatch(
            node -> byNode.containsKey(node) || byNode.containsKey(StorageTarget.ALL_NODES))) {
      throw usage(
          option + " and --vg cannot be used together",
          "use " + option + " for a blank disk, or --vg for an existing volume group");
    }
    return target;
  }

  /** A size needs a unit, because LVM would read a plain number as MiB and others as bytes. */
  public static long bytes(String size) {
    return Sizes.meant(size)
        .flatMap(Sizes::read)
        .orElseThrow(() ->
            usage(
                "'" + size + "' is not a size",
                "use a whole number with a unit, such as 500M, 50G or 2T"));
  }

  public static CommandFailure usage(String message, String advice) {
    return new CommandFailure(RequestError.INVALID_ARGUMENT, message, Fix.advice(advice));
  }
}
