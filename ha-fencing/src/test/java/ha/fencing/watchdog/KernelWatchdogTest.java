package ha.fencing.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.posix.SystemCall;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Uses simulated Linux watchdog drivers, and opens no device. */
class KernelWatchdogTest {
  private static final int SET_TIMEOUT = 0x0080;
  private static final int MAGIC_CLOSE = 0x0100;
  private static final int PRETIMEOUT = 0x0200;
  private static final int ALARM_ONLY = 0x0400;
  private static final int KEEP_ALIVE_PING = 0x8000;
  private static final int USUAL = SET_TIMEOUT | MAGIC_CLOSE | KEEP_ALIVE_PING;

  private static final Path PATH = Path.of("/dev/watchdog7");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Simulates the kernel's watchdog core (watchdog_dev.c) and one driver. */
  private static final class Driver implements WatchdogFile {
    private final String name;
    private final int options;
    private final int shortest;
    private int timeout = 30;
    private int pretimeout;
    private boolean running = true;
    private boolean mayEnd;
    private int now;
    private int fedAt;

    Driver(String name, int options, int shortest, int pretimeout) {
      this.name = name;
      this.options = options;
      this.shortest = shortest;
      this.pretimeout = pretimeout;
    }

    @Override
    public int control(long request, int number) throws IOException {
      switch ((int) request & 0xff) {
        case 5 -> {
          if ((options & KEEP_ALIVE_PING) == 0) {
            throw new IOException("EOPNOTSUPP");
          }
        }
        case 6 -> {
          if (number < shortest) {
            throw new DeviceFile.CallFailed(PATH, SystemCall.of("ioctl"), 22);
          }
          timeout = number;
          pretimeout = pretimeout < timeout ? pretimeout : 0;
        }
        case 8 -> pretimeout = number;
        default -> throw new IOException("ENOTTY");
      }
      return number;
    }

    @Override
    public byte[] ask(long request, int bytes) {
      return ByteBuffer.allocate(bytes)
          .order(ByteOrder.nativeOrder())
          .putInt(options)
          .putInt(0)
          .put(name.getBytes(StandardCharsets.US_ASCII))
          .array();
    }

    @Override
    public void write(byte value) {
      mayEnd = value == 'V';
      fedAt = now;
    }

    @Override
    public void close() {
      running &= !mayEnd && (options & MAGIC_CLOSE) != 0;
      fedAt = now;
    }

    KernelWatchdog begin(boolean nowayout) throws IOException {
      return KernelWatchdog.begin(this, PATH, nowayout, TIMEOUT);
    }
  }

  /** hpwdt enables a pretimeout by default, which would raise an NMI one second after a feed. */
  @Test
  void pretimeoutIsDisabled() throws IOException {
    Driver driver = new Driver("HPE iLO2+ HW Watchdog Timer", USUAL | PRETIMEOUT, 1, 9);
    KernelWatchdog countdown = driver.begin(false);
    assertThat(driver.timeout).isEqualTo(10);
    assertThat(driver.pretimeout).isZero();
    assertThat(countdown.disarm()).isTrue();
    assertThat(driver.running).isFalse();
  }

  /** Intel AMT only raises a management alert, but the other nodes would rely on a reset. */
  @Test
  void alarmOnlyWatchdogIsRefusedAndDisarmed() {
    Driver driver = new Driver("iamt_wdt", SET_TIMEOUT | KEEP_ALIVE_PING | ALARM_ONLY, 120, 0);
    assertThatThrownBy(() -> driver.begin(false))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("/dev/watchdog7: this watchdog only raises an alarm");
    assertThat(driver.running).isFalse();
  }

  @Test
  void watchdogWithoutMagicCloseRequiresNowayout() throws IOException {
    int options = SET_TIMEOUT | KEEP_ALIVE_PING;
    assertThatThrownBy(() -> new Driver("plain", options, 1, 0).begin(false))
        .hasMessageContaining("nowayout=1");
    assertThat(new Driver("plain", options, 1, 0).begin(true).disarm()).isFalse();
  }

  @Test
  void ipmiDriverIsAcceptedWithoutCapabilityFlags() throws IOException {
    assertThat(new Driver("IPMI", 0, 1, 0).begin(false).disarm()).isTrue();
  }

  @Test
  void unsupportedTimeoutIsReported() {
    assertThatThrownBy(() -> new Driver("slow", USUAL, 120, 0).begin(false))
        .hasMessageContaining("the timeout cannot be set to 10 s");
  }

  @Test
  void theResetTimeCoversADaemonThatIsKilledJustBeforeTheTimeout() throws IOException {
    Driver driver = new Driver("Software Watchdog", USUAL, 1, 0);
    KernelWatchdog countdown = driver.begin(false);
    driver.now = driver.timeout - 1;
    driver.close();
    assertThat(countdown.resetTime(TIMEOUT))
        .isGreaterThan(Duration.ofSeconds(driver.fedAt).plus(TIMEOUT));
  }
}
