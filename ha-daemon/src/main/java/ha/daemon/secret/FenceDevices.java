package ha.daemon.secret;

import ha.fencing.device.DeviceBuild;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;
import java.util.Optional;

/** The fence devices of the active configuration. */
public interface FenceDevices {
  /** The active configuration, if any. */
  Optional<Definitions> definitions();

  /** Builds a separate instance of a device. */
  DeviceBuild build(FenceDeviceDefinition definition);

  /** The base of relative file names. */
  Path directory();
}
