package ha.cli.command.vm;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the cluster resource that provides a VM's disk on whichever node the VM runs. */
record DiskResources(Definitions definitions, List<ManagedVolume> volumes) {

  /**
   * The resource to depend on.
   *
   * @param migratable two nodes can use the disk during a migration
   */
  record DiskResource(ResourceId id, boolean migratable) {}

  Optional<DiskResource> of(String disk) {
    Path path = real(disk);
    Stream<Primitive> drbd = definitions.primitives().stream().filter(one -> isDevice(one, path));
    Stream<Primitive> mounts =
        definitions.primitives().stream()
            .flatMap(one -> MountedFileSystem.of(one).stream())
            .filter(fs -> !fs.directory().isEmpty() && path.startsWith(real(fs.directory())))
            .sorted(Comparator.comparingInt(fs -> -fs.directory().length()))
            .map(MountedFileSystem::resource);
    return Stream.concat(drbd, mounts)
        .findFirst()
        .map(one -> new DiskResource(one.id(), isMigratable(one)));
  }

  private boolean isDevice(Primitive resource, Path path) {
    return DrbdVolumes.name(resource).stream()
        .flatMap(name ->
            Stream.concat(
                volumes.stream()
                    .filter(volume -> volume.name().value().equals(name))
                    .flatMap(volume -> volume.disks().stream())
                    .map(ManagedVolume::device),
                Stream.of("/dev/drbd/by-res/" + name, "/dev/drbd/by-res/" + name + "/0")))
        .anyMatch(device -> real(device).equals(path));
  }

  private boolean isMigratable(Primitive resource) {
    return definitions.resources().values().stream()
        .filter(top -> top.primitives().contains(resource))
        .anyMatch(top ->
            top instanceof ResourceDefinition.Clone clone
                && (!DrbdVolumes.isOne(resource) || allowsTwoPrimaries(clone)));
  }

  private static boolean allowsTwoPrimaries(ResourceDefinition.Clone clone) {
    return AttributeSet.says(clone.options(), OptionNames.Resource.PROMOTE_FOR_MIGRATION, "true")
        || AttributeSet.says(clone.options(), OptionNames.Resource.PROMOTED_MAX, "2");
  }

  static Path real(String path) {
    try {
      return Path.of(path).toRealPath();
    } catch (IOException e) {
      return Path.of(path).normalize();
    }
  }
}
