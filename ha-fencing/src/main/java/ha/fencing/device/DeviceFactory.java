package ha.fencing.device;

import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;

/**
 * Builds the devices for one or more agents. Implementations are found by {@code ServiceLoader}.
 *
 * <p>Building validates the configuration without contacting the device. It may run a local program
 * to discover the supported parameters.
 */
public interface DeviceFactory {
  /** Whether this factory builds devices of {@code agent}. */
  default boolean handles(String agent) {
    return agent.equals(agents());
  }

  /** The supported agent names for messages, such as {@code ipmi} or {@code fence_*}. */
  String agents();

  /**
   * Builds a device, or reports all problems with its configuration.
   *
   * @param directory the base directory for relative file names
   */
  DeviceBuild build(FenceDeviceDefinition definition, Path directory);
}
