package ha.model.ownership;

import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceName;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The part of a VM's definition that can name disks which the cluster has not created.
 *
 * @param text the definition, or the {@code raw} settings of a typed VM; empty if it is in a file
 * @param mounts the disk of each file system that the cluster mounts, by its directory; empty for a
 *     network file system
 */
public record VmDiskSource(
    ResourceId vm,
    boolean xen,
    String text,
    Optional<String> file,
    SortedMap<String, String> mounts) {
  public VmDiskSource {
    mounts = FixedMap.copyOf(mounts);
  }

  /** Omits the typed VMs without {@code raw} settings. */
  public static List<VmDiskSource> all(Definitions definitions) {
    SortedMap<String, String> mounts = new TreeMap<>();
    definitions.primitives().stream()
        .flatMap(resource -> MountedFileSystem.of(resource).stream())
        .filter(mount -> mount.directory().startsWith("/") && !mount.showsDirectory())
        .forEach(
            mount -> mounts.put(mount.directory(), mount.disk().map(DeviceName::path).orElse("")));
    return definitions.vmResources().flatMap(vm -> of(vm, definitions, mounts).stream()).toList();
  }

  private static Optional<VmDiskSource> of(
      Primitive vm, Definitions definitions, SortedMap<String, String> mounts) {
    boolean xen = vm.agent().type().equalsIgnoreCase(HypervisorType.XEN_AGENT);
    VmSpec spec = definitions.vms().get(vm.id());
    Optional<String> inline =
        spec == null
            ? AttributeSet.withoutRule(vm.parameters(), "definition")
            : of(vm.id(), spec).map(VmDiskSource::text);
    return inline
        .map(text -> new VmDiskSource(vm.id(), xen, text, Optional.empty(), mounts))
        .or(() ->
            AgentTrait.VIRTUAL_MACHINE
                .parameter(vm)
                .map(file -> new VmDiskSource(vm.id(), xen, "", Optional.of(file), mounts)));
  }

  /** Empty for Xen, whose {@code raw} settings cannot add disks. */
  public static Optional<VmDiskSource> of(ResourceId vm, VmSpec spec) {
    return spec.value(VmSpec.RAW)
        .filter(_ -> spec.hypervisor() != HypervisorType.XEN)
        .map(raw ->
            new VmDiskSource(
                vm, false, "<domain>" + raw + "</domain>", Optional.empty(), new TreeMap<>()));
  }

  /** The disk of the cluster's innermost file system that has this file, if it has a disk. */
  public Optional<String> diskOf(String path) {
    return mounts.entrySet().stream()
        .filter(mount -> (path + "/").startsWith(mount.getKey() + "/"))
        .reduce((_, inner) -> inner)
        .map(Map.Entry::getValue)
        .filter(disk -> !disk.isEmpty());
  }

  /** True if the inline definition has this path. */
  public boolean names(String path) {
    return Pattern.compile("(?<![\\w./-])" + Pattern.quote(path) + "(?![\\w./-])")
        .matcher(text)
        .find();
  }

  /** False only if the definition certainly does not name this path. */
  public boolean mayName(String path) {
    return file.isPresent() || names(path) || text.contains("&") || text.contains("pool=");
  }
}
