package ha.fencing.watchdog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** A watchdog of the Linux kernel. It runs from the moment that its file is opened. */
final class KernelCountdown implements Countdown {
  /** Numbers of linux/watchdog.h: direction, size and 'W' as in ioctl(2). */
  private static final long GET_SUPPORT = 0x80285700L;

  private static final long SET_TIMEOUT = 0xC0045706L;
  private static final long SET_PRETIMEOUT = 0xC0045708L;

  /** What GET_SUPPORT fills: flags, a version, and the driver's name from there on. */
  private static final int SUPPORT_BYTES = 40;

  private static final int NAME_AT = 8;

  private static final int MAGIC_CLOSE = 0x0100;
  private static final int PRETIMEOUT = 0x0200;
  private static final int ALARM_ONLY = 0x0400;

  /** Any byte feeds every watchdog; the ioctl for it is refused by some. */
  private static final byte FEED = '.';

  /** Written last, it says that the countdown is to end when the file is closed. */
  private static final byte END = 'V';

  /** The driver of the BMC's watchdog stands beside the kernel's class of watchdogs. */
  private static final Path OF_THE_BMC = Path.of("/sys/module/ipmi_watchdog/parameters");

  private static final String NAME_OF_THE_BMCS = "IPMI";

  private final WatchdogFile file;
  private final boolean canDisarm;

  private KernelCountdown(WatchdogFile file, boolean canDisarm) {
    this.file = file;
    this.canDisarm = canDisarm;
  }

  static KernelCountdown begin(Path path, Duration timeout) throws IOException {
    return begin(DeviceFile.open(path), path, isKeptAlive(path), timeout);
  }

  /**
   * Begins the countdown of an open watchdog.
   *
   * @param keptAlive as {@link #isKeptAlive}
   */
  static KernelCountdown begin(WatchdogFile file, Path path, boolean keptAlive, Duration timeout)
      throws IOException {
    try {
      int options = options(file);
      if ((options & ALARM_ONLY) != 0) {
        throw new IOException(
            path
                + ": this watchdog only raises an alarm and cannot reset the server; use another"
                + " watchdog or softdog");
      }
      if ((options & MAGIC_CLOSE) == 0 && !keptAlive) {
        throw new IOException(
            path
                + ": this watchdog stops when the daemon is killed, so the node would not be reset;"
                + " load its driver with nowayout=1, or use another watchdog or softdog");
      }
      if ((options & PRETIMEOUT) != 0) {
        // Else the kernel panics before the time is over: hpwdt 9 s before, when we fed it last.
        file.control(SET_PRETIMEOUT, 0);
      }
      set(file, path, timeout);
      KernelCountdown begun = new KernelCountdown(file, !keptAlive);
      begun.feed();
      return begun;
    } catch (IOException e) {
      giveUp(file);
      throw e;
    }
  }

  /** What the driver can do. That of BMCs says nothing, but knows the sign for the end. */
  private static int options(WatchdogFile file) throws IOException {
    byte[] support = file.ask(GET_SUPPORT, SUPPORT_BYTES);
    String name = new String(support, NAME_AT, SUPPORT_BYTES - NAME_AT, StandardCharsets.US_ASCII);
    return name.startsWith(NAME_OF_THE_BMCS + "\0")
        ? MAGIC_CLOSE
        : ByteBuffer.wrap(support).order(ByteOrder.nativeOrder()).getInt();
  }

  /** Whether the kernel was told to let no countdown end ("nowayout"). */
  static boolean isKeptAlive(Path path) throws IOException {
    String name = path.toRealPath().getFileName().toString();
    Path watchdog = Path.of("/sys/class/watchdog", name.equals("watchdog") ? "watchdog0" : name);
    return says(watchdog.resolve("nowayout"))
        || (!Files.exists(watchdog) && says(OF_THE_BMC.resolve("nowayout")));
  }

  private static boolean says(Path flag) throws IOException {
    return Files.isReadable(flag) && Set.of("1", "Y").contains(Files.readString(flag).strip());
  }

  /**
   * The kernel rounds to what the hardware can do; anything else than asked for is refused. It is
   * tried, for not every driver that can do it says so ({@code ipmi_watchdog} says nothing at all).
   */
  private static void set(WatchdogFile file, Path path, Duration timeout) throws IOException {
    int wanted = Math.toIntExact(timeout.toSeconds());
    int got;
    try {
      got = file.control(SET_TIMEOUT, wanted);
    } catch (DeviceFile.CallFailed e) {
      throw new IOException(
          path
              + ": the timeout cannot be set to "
              + wanted
              + " s, so the other nodes cannot rely on this watchdog: "
              + e.getMessage(),
          e);
    }
    if (got != wanted) {
      throw new IOException(
          path
              + ": the device uses a timeout of "
              + got
              + " s instead of "
              + wanted
              + " s; configure the timeout that the device uses");
    }
  }

  /** Whatever was begun ends here: who refuses a watchdog must not be reset by it. */
  private static void giveUp(WatchdogFile file) {
    try {
      file.write(END);
      file.close();
    } catch (IOException e) {
      // The first failure is told; there is nothing else that could be done.
      return;
    }
  }

  @Override
  public void feed() throws IOException {
    file.write(FEED);
  }

  @Override
  public boolean disarm() throws IOException {
    if (!canDisarm) {
      feed();
      return false;
    }
    file.write(END);
    file.close();
    return true;
  }
}
