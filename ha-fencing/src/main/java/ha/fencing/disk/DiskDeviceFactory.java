package ha.fencing.disk;

import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactory;
import ha.fencing.device.DeviceParameters;
import ha.model.Incarnation;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.AutomaticWatchdogs;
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
public record DiskDeviceFactory(
    NodeName self, Incarnation first, Duration lease, DiskRuntime runtime)
    implements DeviceFactory {
  /** Only for validating a configuration, because its devices cannot sign messages. */
  public DiskDeviceFactory(NodeName self, Incarnation first, Duration lease) {
    this(self, first, lease, DiskRuntime.system(FenceSignatures.NONE));
  }

  @Override
  public String agents() {
    return "disk";
  }

  /** The configured disk path, if any. */
  public static Optional<Path> path(FenceDeviceDefinition definition) {
    return parameters(definition).file("device");
  }

  /** Whether a node may mount the device's share with NFS version 4. */
  public static boolean allowsNfs4(FenceDeviceDefinition definition) {
    return parameters(definition).flag(NfsShare.VERSION_4_PARAMETER);
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition, Path directory) {
    DeviceParameters in = parameters(definition);
    Path disk = in.file("device").orElse(directory);
    in.text(AutomaticWatchdogs.PARAMETER); // Only validated here. The target node uses it.
    in.flag(NfsShare.VERSION_4_PARAMETER); // The same.
    in.text(NfsShare.PARAMETER)
        .ifPresent(text -> {
          Optional<NfsShare> share = NfsShare.parse(text);
          if (share.isEmpty()) {
            in.problem("'nfs' is '" + text + "'; expected " + NfsShare.EXPECTED);
          } else if (!disk.startsWith(share.get().mountPoint())) {
            in.problem("with 'nfs', 'device' must be the name of a file on the share");
          }
        });
    Duration margin = in.margin(lease);
    List<String> problems = in.problems();
    return problems.isEmpty()
        ? new DeviceBuild.Built(
            new DiskDevice(runtime, definition.id(), disk, self, first, margin, lease), List.of())
        : new DeviceBuild.Rejected(problems);
  }

  private static DeviceParameters parameters(FenceDeviceDefinition definition) {
    return new DeviceParameters(
        definition, Path.of(definition.nfsShare().map(NfsShare::mountPoint).orElse("/")));
  }
}
