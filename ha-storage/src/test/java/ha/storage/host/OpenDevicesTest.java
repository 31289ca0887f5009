package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OpenDevicesTest implements StorageHost {
  private final Map<String, String> files =
      Map.of(
          "/proc/mounts", "/dev/vda / ext4 rw 0 0\n/dev/drbd100 /mnt ext4 rw 0 0\n",
          "/sys/bus/xen-backend/devices/vbd-3-51712/physical_device", "93:65\n",
          "/sys/bus/xen-backend/devices/vif-3-0/nodename", "backend/vif/3/0\n",
          "/sys/block/drbd103/holders/dm-4", "");

  @Test
  void findsMountsXenDisksProcessesAndHolders() throws Exception {
    assertThat(new OpenDevices(this).among(List.of(10, 100, 101, 102, 103, 104)))
        .containsOnlyKeys("/dev/drbd100", "/dev/drbd101", "/dev/drbd102", "/dev/drbd103")
        .containsEntry("/dev/drbd101", "attached to a Xen VM");
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    return new CommandOutcome.Exited(1, "/dev/drbd102\n", Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.ofNullable(files.get(path));
  }

  @Override
  public List<String> list(String directory) {
    return files.keySet().stream()
        .filter(path -> path.startsWith(directory + "/"))
        .map(path -> path.substring(directory.length() + 1).split("/", 2)[0])
        .toList();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}
