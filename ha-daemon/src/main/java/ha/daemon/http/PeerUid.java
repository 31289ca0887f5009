package ha.daemon.http;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import ha.posix.SystemCall;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;

/**
 * Reads the user ID of the client of a Unix socket, without any name lookup.
 *
 * <p>The JDK's {@code SO_PEERCRED} option resolves the user and group names, which blocks for as
 * long as an LDAP server hangs. The JDK does not expose the file descriptor either. So this class
 * marks the socket with a linger time that no other socket has, finds the descriptor by that mark,
 * and calls getsockopt(2) itself.
 */
final class PeerUid {
  private static final SystemCall GETSOCKOPT =
      SystemCall.of("getsockopt", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS);

  // The values for amd64 and arm64, from asm-generic/socket.h.
  private static final int SOL_SOCKET = 1;
  private static final int SO_LINGER = 13;
  private static final int SO_PEERCRED = 17;

  private static final int MARK_SECONDS = 28_461;

  /** The kernel's default for {@code fs.nr_open}. */
  private static final int MAX_DESCRIPTOR = 1 << 20;

  private PeerUid() {}

  /** Synchronized so that only one socket has the mark. No other thread may use the channel yet. */
  static synchronized int of(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_LINGER, MARK_SECONDS);
    try (Arena arena = Arena.ofConfined()) {
      // Holds a struct linger {on, seconds} or a struct ucred {pid, uid, gid}.
      MemorySegment value = arena.allocate(JAVA_INT, 3);
      MemorySegment length = arena.allocate(JAVA_INT);
      for (int descriptor = 0; descriptor < MAX_DESCRIPTOR; descriptor++) {
        if (read(descriptor, SO_LINGER, value, length)
            && value.getAtIndex(JAVA_INT, 0) != 0
            && value.getAtIndex(JAVA_INT, 1) == MARK_SECONDS
            && read(descriptor, SO_PEERCRED, value, length)) {
          return value.getAtIndex(JAVA_INT, 1);
        }
      }
      throw new IOException("cannot determine the user of a connection");
    } finally {
      channel.setOption(StandardSocketOptions.SO_LINGER, -1);
    }
  }

  private static boolean read(
      int descriptor, int option, MemorySegment value, MemorySegment length) {
    length.set(JAVA_INT, 0, (int) value.byteSize());
    return GETSOCKOPT.call(descriptor, SOL_SOCKET, option, value, length).value() == 0;
  }
}
