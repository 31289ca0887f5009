package ha.cli.command.vm;

import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.GrowVolume;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.vm.VmSizes;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm resize}. */
@Command(
    name = "resize",
    description = {
      "Grow a disk of a VM, also while it runs.",
      "To change the memory or the CPUs, use hactl vm set."
    })
final class ResizeVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();

  @Parameters(paramLabel = "NAME", description = "VM to resize.")
  private ResourceId name = VmCommands.NONE;

  @Option(
      names = "--disk",
      paramLabel = "[DISK=][+]SIZE",
      description =
          "New size, such as 80G, or the size to add, such as +30G. If the VM has several disks,"
              + " name one, as in data=+30G.")
  private @Nullable String disk;

  ResizeVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (disk == null) {
      throw StorageOptions.usage("no new size was given", "add an option such as --disk +20G");
    }
    int equals = disk.indexOf('=');
    Optional<String> named = equals < 0 ? Optional.empty() : Optional.of(disk.substring(0, equals));
    String size = disk.substring(equals + 1);
    ClusterVm vm = ClusterVm.named(new Session(context), name);
    VolumeRequest request =
        vm.spec().isPresent() || named.isPresent()
            ? growDisk(vm, named, size)
            : growVolume(vm, size);
    return new JobStarter(context, JobOptions.of(options, preview)).run(request);
  }

  private VolumeRequest growDisk(ClusterVm vm, Optional<String> named, String size) {
    List<String> disks = vm.requireSpec().disks();
    String chosen =
        named
            .or(() -> disks.stream().findFirst().filter(_ -> disks.size() == 1))
            .filter(disks::contains)
            .orElseThrow(() ->
                StorageOptions.usage(
                    named
                        .map(wrong -> "'" + wrong + "' is not one of the disks of " + name)
                        .orElse(name + " has several disks"),
                    "use --disk DISK=" + size + ", where DISK is " + Phrases.any(disks)));
    String key = "disks." + chosen + ".size";
    Fix set = Fix.hactl("vm", "set", name, key + "=SIZE");
    vm.requireOwnDisks(set);
    long current =
        vm.diskBytes(chosen)
            .orElseThrow(() ->
                new CommandFailure(
                    VolumeError.VM_UNSUPPORTED,
                    "the disk '" + chosen + "' of " + name + " has not been created yet",
                    set));
    long bytes = bytes(size, current);
    if (bytes < current) {
      throw StorageOptions.usage(
          "the disk '%s' has %s, and cannot shrink".formatted(chosen, VmSizes.text(current)),
          "to add space, write the size with a plus sign: +" + size);
    }
    return ChangeVm.of(name, Map.of(key, VmSizes.text(bytes)), List.of());
  }

  /** The disks of a VM in the section {@code resources} have no names. */
  private VolumeRequest growVolume(ClusterVm vm, String size) {
    Fix byName = Fix.hactl("volume", "grow", "VOLUME", "--size", size);
    vm.requireOwnDisks(byName);
    if (vm.config().disks().size() != 1 || vm.volumes().size() != 1) {
      throw new CommandFailure(
          VolumeError.VM_UNSUPPORTED,
          name + " does not have exactly one disk on a volume that the cluster has created",
          byName);
    }
    ManagedVolume volume = vm.volumes().getFirst();
    return new GrowVolume(volume.name(), bytes(size, volume.bytes()));
  }

  private static long bytes(String size, long current) {
    return size.startsWith("+")
        ? current + StorageOptions.bytes(size.substring(1))
        : StorageOptions.bytes(size);
  }
}
