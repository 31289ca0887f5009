package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.daemon.runtime.DatagramSocket;
import ha.model.MonoTime;
import ha.model.definition.ClusterSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceNotifierTest {
  @TempDir private Path directory;
  private final List<String> troubles = new ArrayList<>();

  private ServiceNotifier notifier(Map<String, String> environment) {
    return new ServiceNotifier(environment, troubles::add);
  }

  private static MonoTime at(long millis) {
    return new MonoTime(Duration.ofMillis(millis).toNanos());
  }

  @Test
  void reportsReadinessStatusAndStopping() throws Throwable {
    Path path = directory.resolve("notify");
    try (DatagramSocket systemd = new DatagramSocket(path)) {
      ServiceNotifier notifier = notifier(Map.of("NOTIFY_SOCKET", path.toString()));
      notifier.ready("waiting for the cluster");
      notifier.status("member of the cluster; the current leader term is 3");
      notifier.stopping("leaving");

      assertThat(systemd.receive()).isEqualTo("READY=1\nSTATUS=waiting for the cluster");
      assertThat(systemd.receive())
          .isEqualTo("STATUS=member of the cluster; the current leader term is 3");
      assertThat(systemd.receive()).isEqualTo("STOPPING=1\nSTATUS=leaving");
      assertThat(systemd.receive()).isEmpty();
    }
  }

  @Test
  void sendsWatchdogKeepalivesIfRequested() throws Throwable {
    Path path = directory.resolve("notify");
    String self = Long.toString(ProcessHandle.current().pid());
    try (DatagramSocket systemd = new DatagramSocket(path)) {
      ServiceNotifier notifier =
          notifier(
              Map.of(
                  "NOTIFY_SOCKET",
                  path.toString(),
                  "WATCHDOG_USEC",
                  "10000000",
                  "WATCHDOG_PID",
                  self));
      notifier.pingWatchdog(at(0));
      notifier.pingWatchdog(at(2499));
      assertThat(systemd.receive()).isEqualTo("WATCHDOG_USEC=10000000\nWATCHDOG=1");
      assertThat(systemd.receive()).isEmpty();

      notifier.pingWatchdog(at(2500));
      assertThat(systemd.receive()).isEqualTo("WATCHDOG_USEC=10000000\nWATCHDOG=1");
    }
  }

  @Test
  void theWatchdogTimeoutFollowsTheMaximumDetectionTimeout() throws Throwable {
    Path path = directory.resolve("notify");
    try (DatagramSocket systemd = new DatagramSocket(path)) {
      ServiceNotifier notifier =
          notifier(Map.of("NOTIFY_SOCKET", path.toString(), "WATCHDOG_USEC", "10000000"));
      notifier.adjustWatchdog(cluster("detection", "30s"));
      notifier.pingWatchdog(at(0));
      assertThat(systemd.receive()).startsWith("WATCHDOG_USEC=60000000\n");

      notifier.adjustWatchdog(cluster("detection-most", "20s"));
      notifier.pingWatchdog(at(2500));
      assertThat(systemd.receive()).startsWith("WATCHDOG_USEC=40000000\n");

      notifier.adjustWatchdog(cluster("detection", "2s"));
      notifier.pingWatchdog(at(5000));
      assertThat(systemd.receive()).startsWith("WATCHDOG_USEC=10000000\n");
    }
  }

  private static ClusterSettings cluster(String key, String value) {
    return ClusterSettings.of("test", k -> Optional.of(value).filter(_ -> k.equals(key)));
  }

  @Test
  void sendsNoKeepalivesMeantForAnotherProcess() {
    Map<String, String> environment =
        Map.of("NOTIFY_SOCKET", "/nowhere", "WATCHDOG_USEC", "10000000", "WATCHDOG_PID", "1");

    notifier(environment).pingWatchdog(at(0));
    notifier(Map.of("WATCHDOG_USEC", "10000000")).pingWatchdog(at(0));
    assertThat(troubles).as("none was tried").isEmpty();

    notifier(Map.of("NOTIFY_SOCKET", "/nowhere", "WATCHDOG_USEC", "10000000")).pingWatchdog(at(0));
    assertThat(troubles)
        .containsExactly(
            "the systemd watchdog is not being notified: cannot notify systemd at /nowhere");
  }

  @Test
  void isSilentWithoutSystemd() {
    ServiceNotifier notifier = notifier(Map.of());

    notifier.ready("nobody listens");

    assertThat(troubles).isEmpty();
  }

  @Test
  void reportsAMissingNotifySocket() {
    Path path = directory.resolve("gone");
    ServiceNotifier notifier = notifier(Map.of("NOTIFY_SOCKET", path.toString()));

    notifier.ready("hello");

    assertThat(troubles).containsExactly("cannot notify systemd at " + path);
  }
}
