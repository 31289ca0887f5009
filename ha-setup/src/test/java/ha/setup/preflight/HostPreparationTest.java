package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.setup.preflight.HostFacts.WatchdogFound;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostPreparationTest {
  @TempDir Path root;

  private FakeMachine machine = FakeMachine.in(Path.of("/nonexistent"));

  @BeforeEach
  void installDebian() throws IOException {
    machine = FakeMachine.in(root);
  }

  private HostPreparation host() {
    return new HostPreparation(machine.source());
  }

  @Test
  void aDiskWithASignatureIsRefused() {
    machine.says("wipefs", "zfs_member\nzfs_member\n").says("lvm vgcreate", "");

    assertThatThrownBy(() -> host().createVolumeGroup("/dev/sdb"))
        .hasMessage("/dev/sdb contains data (zfs_member)");
  }

  @Test
  void softdogIsRecognizedWithoutItsIdentity() throws IOException {
    machine.file("/sys/class/watchdog/watchdog0/dev", "248:0");
    assertThat(SoftdogFence.check("bob", Watchdogs.of(machine.source()))).isPresent();

    machine.file("/sys/class/watchdog/watchdog1/device/uevent", "");
    assertThat(SoftdogFence.check("bob", Watchdogs.of(machine.source()))).isEmpty();
  }

  @Test
  void aHardwareWatchdogThatTheDaemonDoesNotUseDoesNotCount() {
    WatchdogFound armed =
        new WatchdogFound("/dev/watchdog1", "Software Watchdog", Optional.of("java"));
    WatchdogFound unusable = new WatchdogFound("/dev/watchdog0", "iamt_wdt", Optional.empty());

    assertThat(SoftdogFence.check("bob", List.of(unusable, armed))).isPresent();
  }
}
