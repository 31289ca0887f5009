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
final class KernelWatchdog implements ArmedWatchdog {
  /** The ioctl(2) request codes from linux/watchdog.h. */
  private static final long GET_SUPPORT = 0x80285700L;

  private static final long SET_TIMEOUT = 0xC0045706L;
  private static final long SET_PRETIMEOUT = 0xC0045708L;

  /** The size of the GET_SUPPORT result, which contains flags, a version and the driver name. */
  private static final int SUPPORT_BYTES = 40;

  private static final int NAME_AT = 8;

  private static final int MAGIC_CLOSE = 0x0100;
  private static final int PRETIMEOUT = 0x0200;
  private static final int ALARM_ONLY = 0x0400;

  /** Writing a byte feeds every watchdog, whereas some drivers reject the keepalive ioctl. */
  private static final byte FEED = '.';

  /** The magic close character. Writing it just before closing the file disarms the watchdog. */
  private static final byte END = 'V';

  /** The parameters of the IPMI watchdog driver, which does not appear in /sys/class/watchdog. */
  private static final Path OF_THE_BMC = Path.of("/sys/module/ipmi_watchdog/parameters");

  private static final String NAME_OF_THE_BMCS = "IPMI";

  private final WatchdogFile file;
  private final boolean canDisarm;
  private final String driver;

  private KernelWatchdog(WatchdogFile file, boolean canDisarm, String driver) {
    this.file = file;
    this.driver = driver;
    this.canDisarm = canDisarm;
  }

  static KernelWatchdog begin(Path path, Duration timeout) throws IOException {
    return begin(DeviceFile.open(path), path, isKeptAlive(path), timeout);
  }

  /**
   * Configures and feeds an open watchdog.
   *
   * @param keptAlive the result of {@link #isKeptAlive}
   */
  static KernelWatchdog begin(WatchdogFile file, Path path, boolean keptAlive, Duration timeout)
      throws IOException {
    try {
      byte[] support = file.ask(GET_SUPPORT, SUPPORT_BYTES);
      int options = options(support);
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
        // A pretimeout would panic the kernel early. With hpwdt, that is 9 s before the timeout.
        file.control(SET_PRETIMEOUT, 0);
      }
      set(file, path, timeout);
      KernelWatchdog begun = new KernelWatchdog(file, !keptAlive, name(support));
      begun.feed();
      return begun;
    } catch (IOException e) {
      giveUp(file);
      throw e;
    }
  }

  /** The driver's capability flags. The IPMI driver reports none, but supports magic close. */
  private static int options(byte[] support) {
    return name(support).equals(NAME_OF_THE_BMCS)
        ? MAGIC_CLOSE
        : ByteBuffer.wrap(support).order(ByteOrder.nativeOrder()).getInt();
  }

  private static String name(byte[] support) {
    String text = new String(support, NAME_AT, SUPPORT_BYTES - NAME_AT, StandardCharsets.US_ASCII);
    return text.split("\0", -1)[0];
  }

  @Override
  public String driver() {
    return driver;
  }

  /** Whether "nowayout" is set, which prevents disarming the watchdog. */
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
   * Sets the timeout, and fails if the driver rounds it to another value. The capability flag is
   * not checked, because drivers such as {@code ipmi_watchdog} do not report it.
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

  /** Disarms a rejected watchdog. Opening it has armed it, and it must not reset the host. */
  private static void giveUp(WatchdogFile file) {
    try {
      file.write(END);
      file.close();
    } catch (IOException e) {
      // The caller reports the original failure, and no further recovery is possible.
      return;
    }
  }

  @Override
  public void feed() throws IOException {
    file.write(FEED);
  }

  /**
   * The kernel feeds an armed watchdog when its file is closed (watchdog_release in
   * watchdog_dev.c). The daemon can exit or be killed just before the timeout.
   */
  @Override
  public Duration resetTime(Duration timeout) {
    return timeout.multipliedBy(2);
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
