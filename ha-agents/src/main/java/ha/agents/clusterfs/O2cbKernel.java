package ha.agents.clusterfs;

import ha.model.NodeName;
import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * The kernel's O2CB state in configfs and sysfs.
 *
 * @param system the host's root directory
 */
public record O2cbKernel(Path system) {
  private static final String CONFIGFS = "sys/kernel/config";
  private static final String STACK = "sys/fs/ocfs2/cluster_stack";

  /** The name of this stack. */
  static final String OWN = "o2cb";

  /** The suggested fix for a missing cluster stack. */
  private static final String WAY_OUT =
      "first start an o2cb resource on this node (a clone that is ordered before this resource)";

  /**
   * The reason why a file system created for {@code stack} cannot be mounted, if any.
   *
   * @param cluster the cluster name in the file system, if it has one
   * @throws IOException if the kernel's state cannot be read
   */
  public Optional<String> missing(String stack, Optional<String> cluster, NodeName self)
      throws IOException {
    String running = stack();
    if (running.isEmpty()) {
      return Optional.of("the cluster stack of OCFS2 is not loaded; " + WAY_OUT);
    }
    if (!running.equals(stack)) {
      return Optional.of(
          "the file system was created for the cluster stack '"
              + stack
              + "', and OCFS2 on this node uses '"
              + running
              + "'");
    }
    return stack.equals(OWN) ? offline(cluster, self) : Optional.empty();
  }

  private Optional<String> offline(Optional<String> cluster, NodeName self) throws IOException {
    List<String> registered = registered();
    if (registered.isEmpty()) {
      return Optional.of(
          "no O2CB cluster is online; the file system needs the cluster '"
              + cluster.orElse("any")
              + "'; "
              + WAY_OUT);
    }
    String online = registered.getFirst();
    if (cluster.isPresent() && !registered.contains(cluster.get())) {
      return Optional.of(
          "the file system was created for the cluster '"
              + cluster.get()
              + "', but the online cluster is '"
              + online
              + "'; change the name in /etc/ocfs2/cluster.conf, or see tunefs.ocfs2"
              + " --update-cluster-stack");
    }
    return nodes(online).contains(self.value())
        ? Optional.empty()
        : Optional.of(
            "cluster '" + online + "' of O2CB does not include this node, '" + self + "'");
  }

  /** True if configfs is mounted at its standard path. */
  boolean hasConfigfs() throws IOException {
    return TextFile.readAny(system.resolve("proc/self/mountinfo"))
        .lines()
        .anyMatch(line -> line.contains(" /" + CONFIGFS + " ") && line.contains(" - configfs "));
  }

  /** True if the node manager is loaded, so that clusters can be registered. */
  boolean hasNodeManager() {
    return Files.isDirectory(clusters());
  }

  private Path clusters() {
    return system.resolve(CONFIGFS).resolve("cluster");
  }

  Path cluster(String name) {
    return clusters().resolve(name);
  }

  /** The names of the registered clusters. The kernel allows at most one. */
  List<String> registered() throws IOException {
    return entries(clusters());
  }

  /** Names of the nodes of a cluster. */
  List<String> nodes(String name) throws IOException {
    return entries(cluster(name).resolve("node"));
  }

  /** This node's heartbeat regions, one for each mounted file system. */
  List<String> regions(String name) throws IOException {
    Path heartbeat = cluster(name).resolve("heartbeat");
    return entries(heartbeat).stream()
        .filter(e -> Files.isDirectory(heartbeat.resolve(e)))
        .toList();
  }

  /**
   * A disk heartbeat region. Each node writes to the block with its node number.
   *
   * @param name the UUID of the file system
   * @param device the device name, such as {@code drbd0}
   * @param firstBlock the region's offset on the device, in blocks
   */
  record Region(String name, String device, long firstBlock, int blockBytes) {}

  /**
   * The regions to which this node writes heartbeats.
   *
   * @throws IOException if a region cannot be read or parsed
   */
  List<Region> beating(String cluster) throws IOException {
    List<Region> found = new ArrayList<>();
    for (String name : regions(cluster)) {
      String at = "heartbeat/" + name + "/";
      try {
        found.add(
            new Region(
                name,
                setting(cluster, at + "dev").orElse(""),
                Long.parseLong(setting(cluster, at + "start_block").orElse("")),
                Integer.parseInt(setting(cluster, at + "block_bytes").orElse(""))));
      } catch (NumberFormatException e) {
        throw new IOException("heartbeat region " + name + ": " + e.getMessage(), e);
      }
    }
    return List.copyOf(found);
  }

  /** The node number, which is also the index of the node's block. */
  OptionalInt number(String cluster, String node) throws IOException {
    Optional<String> number = setting(cluster, "node/" + node + "/num");
    return number.isPresent() && number.get().matches("[0-9]{1,3}")
        ? OptionalInt.of(Integer.parseInt(number.get()))
        : OptionalInt.empty();
  }

  /**
   * The UUIDs of a device's local heartbeat regions. Global regions are excluded, because they stay
   * active without a mounted file system.
   *
   * @param device the device name, such as {@code drbd0}
   * @throws IOException if the kernel's state cannot be read
   */
  public List<String> localRegionsOf(String device) throws IOException {
    List<String> found = new ArrayList<>();
    for (String cluster : registered()) {
      if (setting(cluster, "heartbeat/mode").filter("global"::equals).isPresent()) {
        continue;
      }
      for (String region : regions(cluster)) {
        if (setting(cluster, "heartbeat/" + region + "/dev").filter(device::equals).isPresent()) {
          found.add(region);
        }
      }
    }
    return List.copyOf(found);
  }

  /** The stack in use: {@code o2cb}, or {@code pcmk} and others; empty if there is none. */
  String stack() throws IOException {
    Path stack = system.resolve(STACK);
    return Files.exists(stack) ? Files.readString(stack).strip() : "";
  }

  void useStack(String name) throws IOException {
    if (!stack().equals(name)) {
      Files.writeString(system.resolve(STACK), name + "\n");
    }
  }

  /** The mount points of OCFS2 file systems. */
  List<String> mounts() throws IOException {
    return TextFile.readAny(system.resolve("proc/self/mountinfo"))
        .lines()
        .filter(line -> line.contains(" - ocfs2 "))
        .map(line -> line.split(" ", -1)[4])
        .toList();
  }

  /** Reads a cluster setting, such as {@code heartbeat/dead_threshold}. */
  Optional<String> setting(String cluster, String name) throws IOException {
    Path file = cluster(cluster).resolve(name);
    return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
  }

  /**
   * Writes settings that differ.
   *
   * @throws IOException if the kernel rejects one, as it does while a file system is mounted
   */
  void set(String cluster, SortedMap<String, String> wanted) throws IOException {
    for (var entry : wanted.entrySet()) {
      Optional<String> now = setting(cluster, entry.getKey());
      if (!now.equals(Optional.of(entry.getValue()))) {
        Files.writeString(cluster(cluster).resolve(entry.getKey()), entry.getValue() + "\n");
      }
    }
  }

  /** Lists a kernel directory. The directory is missing if its module is not loaded. */
  static List<String> entries(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory)) {
      all.forEach(entry -> names.add(entry.getFileName().toString()));
    }
    return names.stream().sorted().toList();
  }
}
