package ha.fencing.disk;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds devices of agent {@code disk}: message slots on a shared disk, for nodes with a watchdog.
 *
 * @param first the first incarnation of the local daemon process
 * @param lease the membership lease, which the device's margin must cover
 */
public record DiskDeviceFactory(NodeName self, Incarnation first, Duration lease)
    implements DeviceFactory {
  @Override
  public String agents() {
    return "disk";
  }

  /** The configured disk path, if any. */
  public static Optional<Path> path(FenceDeviceDefinition definition) {
    return new DeviceParameters(definition, Path.of("/")).file("device");
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = new DeviceParameters(definition, Path.of("/"));
    Path disk = in.file("device").orElse(directory);
    Duration margin = in.margin(lease);
    List<String> problems = in.problems();
    return problems.isEmpty()
        ? new DeviceBuild.Built(
            new DiskDevice(definition.id(), disk, self, first, margin), List.of())
        : new DeviceBuild.Rejected(problems);
  }
}
