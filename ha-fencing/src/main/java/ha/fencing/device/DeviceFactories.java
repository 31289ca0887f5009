package ha.fencing.device;

import ha.model.definition.FenceDeviceDefinition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** The registry of fence device factories. */
public final class DeviceFactories {
  private final List<DeviceFactory> factories;

  /** The first factory that handles an agent is used. */
  public DeviceFactories(List<DeviceFactory> factories) {
    this.factories = List.copyOf(factories);
  }

  /** Combines {@code special} factories, which need arguments, with those on the class path. */
  public static DeviceFactories load(DeviceFactory... special) {
    List<DeviceFactory> found = new ArrayList<>(List.of(special));
    ServiceLoader.load(DeviceFactory.class, DeviceFactories.class.getClassLoader())
        .forEach(found::add);
    return new DeviceFactories(found);
  }

  /** Builds the device that a definition describes. */
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    for (DeviceFactory factory : factories) {
      if (factory.handles(definition.agent())) {
        try {
          return factory.build(definition, directory);
        } catch (RuntimeException | ServiceConfigurationError e) {
          return new DeviceBuild.Rejected(
              List.of(
                  where(definition)
                      + "agent '"
                      + definition.agent()
                      + "' failed with an internal error: "
                      + e));
        }
      }
    }
    List<String> known = factories.stream().map(DeviceFactory::agents).toList();
    return new DeviceBuild.Rejected(
        List.of(
            where(definition)
                + "no agent '"
                + definition.agent()
                + "'; available agents: "
                + String.join(", ", known)));
  }

  /** The message prefix that identifies the device and its position in the configuration. */
  static String where(FenceDeviceDefinition definition) {
    String position = definition.position().toString();
    return (position.isEmpty() ? "" : position + ": ") + "fence device '" + definition.id() + "': ";
  }
}
