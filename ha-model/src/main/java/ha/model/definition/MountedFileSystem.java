package ha.model.definition;

import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.volume.VolumeFileSystem;
import ha.model.volume.VolumeFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file system that a resource mounts, according to its parameters.
 *
 * @param device as written: a device, {@code HOST:PATH}, or the source directory of a bind mount
 * @param directory the mount point; empty if not configured
 * @param type {@code auto} if not configured
 */
public record MountedFileSystem(
    Primitive resource, String device, String directory, String type, List<String> options) {

  public MountedFileSystem {
    options = List.copyOf(options);
  }

  /** The file system that the resource mounts; empty if its agent mounts nothing. */
  public static Optional<MountedFileSystem> of(Primitive resource) {
    if (!resource.agent().has(AgentTrait.FILESYSTEM)) {
      return Optional.empty();
    }
    Map<String, String> given = AttributeSet.withoutRule(resource.parameters());
    return Optional.of(
        new MountedFileSystem(
            resource,
            given.getOrDefault("device", ""),
            DeviceName.clean(given.getOrDefault("directory", "")),
            given.getOrDefault("fstype", given.getOrDefault("type", "auto")),
            List.of(given.getOrDefault("options", "").split(",", -1))));
  }

  /** The underlying disk, partition or image. Empty for bind mounts and network file systems. */
  public Optional<DeviceName> disk() {
    return showsDirectory() ? Optional.empty() : DeviceName.of(device);
  }

  /** Whether this is a bind mount. */
  public boolean showsDirectory() {
    return options.contains("bind") || options.contains("rbind");
  }

  /** Whether this mounts the files where their VMs expect them. */
  public boolean provides(VolumeFiles files) {
    return directory.equals(files.directory()) && type.equals(files.type());
  }

  /** Whether several nodes may write it at once. */
  public boolean ofCluster() {
    return VolumeFileSystem.isClusterType(type);
  }
}
