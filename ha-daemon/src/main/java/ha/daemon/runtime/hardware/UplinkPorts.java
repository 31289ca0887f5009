package ha.daemon.runtime.hardware;

import ha.model.vm.NetworkBridges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The network ports below an interface, through any stack of bridges, bonds and VLANs. The carrier
 * of a bridge is not enough, because the port of a running guest keeps it up.
 *
 * @param connected whether traffic can leave through at least one of the ports
 */
record UplinkPorts(Set<String> names, boolean connected) {
  private static final UplinkPorts NONE = new UplinkPorts(Set.of(), false);
  private static final String LOWER = "lower_";
  private static final String STP_FORWARDING = "3";

  /** The kernel's limit for stacked interfaces. */
  private static final int MAX_DEPTH = 8;

  /** Reads an interface from {@code net}, which is {@code /sys/class/net}. */
  static UplinkPorts read(Path net, String name) {
    return read(net, name, 0);
  }

  private static UplinkPorts read(Path net, String name, int depth) {
    Path directory = net.resolve(name);
    List<String> files = list(directory);
    if (depth > MAX_DEPTH
        || NetworkBridges.isInternalPort(name, files)
        || text(directory.resolve("device/nodename")).startsWith("backend/")) {
      return NONE;
    }
    // Reading the carrier of an interface that is set down fails.
    boolean carrier = text(directory.resolve("carrier")).equals("1");
    boolean bridge = files.contains("bridge");
    List<String> lower =
        files.stream()
            .filter(file -> file.startsWith(LOWER))
            .map(file -> file.substring(LOWER.length()))
            .toList();
    if (lower.isEmpty()) {
      return bridge ? NONE : new UplinkPorts(Set.of(name), carrier);
    }
    Set<String> names = new TreeSet<>();
    boolean connected = false;
    for (String port : lower) {
      UplinkPorts below = read(net, port, depth + 1);
      names.addAll(below.names());
      connected |=
          below.connected()
              && (!bridge
                  || text(net.resolve(port).resolve("brport/state")).equals(STP_FORWARDING));
    }
    return new UplinkPorts(names, carrier && connected);
  }

  private static List<String> list(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      return "";
    }
  }
}
