package ha.fencing.watchdog;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.model.definition.AutomaticWatchdogs;
import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Builds devices of agent {@code watchdog}: the node's own watchdog, which needs neither a BMC nor
 * a network.
 *
 * @param lease the membership lease, which the device's margin must cover
 */
public record WatchdogDeviceFactory(RecordedWatchdogs book, Duration lease)
    implements DeviceFactory {
  @Override
  public String agents() {
    return "watchdog";
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = new DeviceParameters(definition, directory);
    Duration margin = in.margin(lease);
    in.text(AutomaticWatchdogs.PARAMETER); // Only validated here. The target node uses it.
    List<String> problems = in.problems();
    return problems.isEmpty()
        ? new DeviceBuild.Built(new WatchdogDevice(definition.id(), margin, book), List.of())
        : new DeviceBuild.Rejected(problems);
  }
}
