package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class OpenDevicesTest {
  private final SimulatedHost host = new SimulatedHost();

  OpenDevicesTest() {
    host.files.contents.putAll(
        Map.of(
            "/proc/mounts", "/dev/vda / ext4 rw 0 0\n/dev/drbd100 /mnt ext4 rw 0 0\n",
            "/sys/bus/xen-backend/devices/vbd-3-51712/physical_device", "93:65\n",
            "/sys/bus/xen-backend/devices/vif-3-0/nodename", "backend/vif/3/0\n",
            "/sys/block/drbd103/holders/dm-4", ""));
    host.shell.openFiles.put("/dev/drbd102", 4711);
    // find fails if a process ends during the search.
    host.intercept((_, find) -> new CommandOutcome.Exited(1, find.run().output(), Duration.ZERO));
  }

  @Test
  void findsMountsXenDisksProcessesAndHolders() throws Exception {
    assertThat(new OpenDevices(host).among(List.of(10, 100, 101, 102, 103, 104)))
        .containsOnlyKeys("/dev/drbd100", "/dev/drbd101", "/dev/drbd102", "/dev/drbd103")
        .containsEntry("/dev/drbd101", "attached to a Xen VM");
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
