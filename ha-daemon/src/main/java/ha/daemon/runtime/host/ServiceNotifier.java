package ha.daemon.runtime.host;

import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.definition.ClusterSettings;
import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends readiness, status, keepalive and stop notifications to systemd through {@code
 * NOTIFY_SOCKET} (sd_notify(3)). Never blocks, and does nothing if the variable is unset. It uses
 * system calls directly, because the JDK has no Unix datagram sockets.
 */
public final class ServiceNotifier {
  private static final int AF_UNIX = 1;
  private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int LONGEST_PATH = 107;
  private static final int LONGEST_NUMBER = 15;

  /** The number of keepalives per watchdog timeout. */
  private static final int SIGNS = 4;

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final SystemCall SOCKET = SystemCall.of("socket", INT, INT, INT);
  private static final SystemCall SEND =
      SystemCall.ofBytes(
          "sendto", INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, INT, ValueLayout.ADDRESS, INT);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private final Optional<String> socket;
  private final Optional<Duration> timeout;
  private final Consumer<String> trouble;

  /** Confined to the loop's thread. */
  private Optional<MonoTime> nextSign = Optional.empty();

  private volatile Duration minimumTimeout = Duration.ZERO;

  /**
   * @param environment the environment of this process
   * @param trouble called if a notification cannot be sent
   */
  public ServiceNotifier(Map<String, String> environment, Consumer<String> trouble) {
    this.socket =
        Optional.ofNullable(environment.get("NOTIFY_SOCKET"))
            .filter(s -> !s.isEmpty() && s.length() <= LONGEST_PATH);
    this.timeout = timeout(environment);
    this.trouble = trouble;
  }

  /** The watchdog timeout, if it applies to this process; see sd_watchdog_enabled(3). */
  private static Optional<Duration> timeout(Map<String, String> environment) {
    String own = Long.toString(ProcessHandle.current().pid());
    return environment.getOrDefault("WATCHDOG_PID", own).equals(own)
        ? Optional.ofNullable(environment.get("WATCHDOG_USEC"))
            .filter(text -> text.matches("[1-9][0-9]{0," + (LONGEST_NUMBER - 1) + "}"))
            .map(text -> Duration.of(Long.parseLong(text), ChronoUnit.MICROS))
        : Optional.empty();
  }

  /**
   * Keeps systemd from killing the daemon during a pause that the cluster tolerates. The factor of
   * two covers the time between the last keep-alive message and the start of the pause.
   */
  public void adjustWatchdog(ClusterSettings cluster) {
    minimumTimeout = cluster.range().most().multipliedBy(2);
  }

  /** Sends a keepalive if the systemd watchdog is enabled and one is due. */
  public void pingWatchdog(MonoTime now) {
    if (timeout.isPresent() && nextSign.filter(now::before).isEmpty()) {
      nextSign = Optional.of(now.plus(timeout.get().dividedBy(SIGNS)));
      // The timeout is repeated in each message, because a message can be lost.
      long micros = TimeUnit.MICROSECONDS.convert(Durations.max(timeout.get(), minimumTimeout));
      send(
          "WATCHDOG_USEC=" + micros + "\nWATCHDOG=1",
          "the systemd watchdog is not being notified: ");
    }
  }

  /** Reports that the service accepts requests. */
  public void ready(String status) {
    send("READY=1\nSTATUS=" + status, "");
  }

  /** One line for {@code systemctl status}. */
  public void status(String status) {
    send("STATUS=" + status, "");
  }

  /** Reports that the service is shutting down. */
  public void stopping(String status) {
    send("STOPPING=1\nSTATUS=" + status, "");
  }

  private void send(String message, String ifUnheard) {
    if (socket.isEmpty()) {
      return;
    }
    byte[] name = socket.get().getBytes(StandardCharsets.UTF_8);
    if (socket.get().startsWith("@")) {
      name[0] = 0;
    }
    byte[] text = message.getBytes(StandardCharsets.UTF_8);
    int file = (int) SOCKET.call(AF_UNIX, SOCK_DGRAM_CLOEXEC, 0).value();
    try (Arena arena = Arena.ofConfined()) {
      // struct sockaddr_un: family (2 bytes, native order), then the path.
      MemorySegment address = arena.allocate(2L + LONGEST_PATH + 1);
      address.set(ValueLayout.JAVA_SHORT, 0, (short) AF_UNIX);
      MemorySegment.copy(name, 0, address, ValueLayout.JAVA_BYTE, 2, name.length);
      MemorySegment data = arena.allocateFrom(ValueLayout.JAVA_BYTE, text);
      long length = text.length;
      if (file < 0
          || SEND.call(file, data, length, MSG_DONTWAIT, address, 2 + name.length).value() < 0) {
        trouble.accept(ifUnheard + "cannot notify systemd at " + socket.get());
      }
    } finally {
      if (file >= 0) {
        CLOSE.call(file);
      }
    }
  }
}
