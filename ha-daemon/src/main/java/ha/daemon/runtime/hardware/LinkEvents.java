package ha.daemon.runtime.hardware;

import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The kernel's notifications about network interfaces and their addresses; see rtnetlink(7). */
final class LinkEvents {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final int AF_NETLINK = 16;
  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int NETLINK_ROUTE = 0;
  private static final int RTMGRP_LINK = 0x1;
  private static final int RTMGRP_IPV4_IFADDR = 0x10;
  private static final int RTMGRP_IPV6_IFADDR = 0x100;
  private static final int SOCKADDR_NL_BYTES = 12;
  private static final int NL_GROUPS_OFFSET = 8;
  private static final int EINTR = 4;

  /** The kernel has dropped notifications, but the socket still works. */
  private static final int ENOBUFS = 105;

  private LinkEvents() {}

  /**
   * Calls {@code changed} after each notification until the process exits, and once more if the
   * socket fails.
   *
   * @return whether notifications are still being received
   */
  static BooleanSupplier follow(Runnable changed) {
    SystemCall.Result opened =
        SystemCall.of("socket", INT, INT, INT)
            .call(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE);
    int socket = (int) opened.value();
    int error = socket < 0 ? opened.error() : bind(socket);
    if (error != 0) {
      giveUp(socket, error);
      return () -> false;
    }
    AtomicBoolean receiving = new AtomicBoolean(true);
    Thread.ofPlatform()
        .daemon()
        .name("link-events")
        .start(() -> {
          try {
            giveUp(socket, receive(socket, changed));
          } finally {
            receiving.set(false);
            changed.run();
          }
        });
    return receiving::get;
  }

  private static int bind(int socket) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(SOCKADDR_NL_BYTES, Integer.BYTES);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_NETLINK);
      address.set(INT, NL_GROUPS_OFFSET, RTMGRP_LINK | RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR);
      return SystemCall.of("bind", INT, ValueLayout.ADDRESS, INT)
          .call(socket, address, SOCKADDR_NL_BYTES)
          .error();
    }
  }

  /** Returns the error that ended the stream. */
  private static int receive(int socket, Runnable changed) {
    SystemCall read = SystemCall.ofBytes("read", INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG);
    try (Arena arena = Arena.ofConfined()) {
      // The content is not needed, and the kernel discards the rest of a datagram.
      MemorySegment buffer = arena.allocate(1);
      while (true) {
        int error = read.call(socket, buffer, buffer.byteSize()).error();
        if (error != 0 && error != EINTR && error != ENOBUFS) {
          return error;
        }
        changed.run();
      }
    }
  }

  private static void giveUp(int socket, int error) {
    LOG.info("cannot receive link events (netlink error {}); polling the network ports", error);
    if (socket >= 0) {
      var _ = SystemCall.of("close", INT).call(socket);
    }
  }
}
