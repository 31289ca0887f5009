package ha.api;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;

/** Locates the daemon's socket, and checks the credentials of its peer. */
public final class ApiSocket {
  /** The default path of the daemon's API socket. */
  public static final Path DEFAULT = Path.of("/run/had/api.sock");

  /** Environment variable that names another socket. */
  public static final String VARIABLE = "HACTL_SOCKET";

  /** Longest path that Linux takes for a Unix socket, in bytes (unix(7), less the final zero). */
  public static final int LONGEST_PATH = 107;

  /** The request header with the name of the user who ran sudo(8). */
  public static final String LOGIN = "Had-Login";

  private ApiSocket() {}

  /** The given socket, or else the one in {@link #VARIABLE}, or else {@link #DEFAULT}. */
  public static Path locate(Optional<Path> given, Map<String, String> environment) {
    String variable = environment.getOrDefault(VARIABLE, "");
    return given.orElseGet(() -> variable.isEmpty() ? DEFAULT : Path.of(variable));
  }

  /** User and group of the process at the other end, as the kernel recorded them. */
  public static UnixDomainPrincipal peer(SocketChannel channel) throws IOException {
    return channel.getOption(ExtendedSocketOptions.SO_PEERCRED);
  }

  /** Whether the other end runs as root or as the user of this process. */
  public static boolean peerIsTrusted(SocketChannel channel) throws IOException {
    UserPrincipal peer = peer(channel).user();
    // Identify root as the owner of /proc, because root's processes may be hidden from us.
    return peer.equals(Files.getOwner(Path.of("/proc")))
        || peer.equals(Files.getOwner(Path.of("/proc/self/status")));
  }
}
