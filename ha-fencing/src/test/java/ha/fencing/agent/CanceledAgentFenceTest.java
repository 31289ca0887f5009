package ha.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactories;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.ipmi.Rig;
import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.SourcePosition;
import ha.posix.ProgramFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node can return while a slow agent reads its power state. */
final class CanceledAgentFenceTest {
  private static final String AGENT =
      """
      #!/bin/sh
      case "$(cat)" in
        *action=metadata*) echo '<resource-agent name="fence_test"><parameters/><actions>
          <action name="on"/><action name="off"/><action name="status"/>
          </actions></resource-agent>' ;;
        *action=status*) touch "$0.read"; [ ! -e "$0.off" ] || exit 2 ;;
        *action=off*) touch "$0.off" ;;
      esac
      """;

  @Test
  void aCancellationDuringTheReadingPreventsThePowerOff(@TempDir Path directory)
      throws IOException {
    ProgramFiles.write(directory.resolve("fence_test"), "rwxr-xr-x", AGENT);
    var definition =
        new FenceDeviceDefinition(
            new DeviceId("pdu"),
            "fence_test",
            new TreeMap<>(),
            new SourcePosition("ha.yaml", 1, 1));
    var factories =
        new DeviceFactories(List.of(new AgentDeviceFactory(new AgentPrograms(List.of(directory)))));
    FenceDevice device = ((DeviceBuild.Built) factories.build(definition, directory)).device();
    Deadline deadline = Deadline.after(Duration.ofMinutes(1));

    FenceResult result =
        device.off(Rig.TARGET, deadline, () -> !Files.exists(directory.resolve("fence_test.read")));
    assertThat(directory.resolve("fence_test.off")).doesNotExist();
    assertThat(result.cause()).isEqualTo(Cause.CANCELLED);
    assertThat(device.off(Rig.TARGET, deadline).cause()).isEqualTo(Cause.OFF_CONFIRMED);
  }
}
