package ha.cli.command.vm;

import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.api.ApiError;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSizes;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm resize}. */
@Command(
    name = "resize",
    description = {
      "Change the memory or the CPUs of a VM, or grow its disk.",
      "The disk grows while the VM runs. A change of the memory or the CPUs restarts the VM, and"
          + " asks for confirmation first."
    })
final class ResizeVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();

  @Parameters(paramLabel = "NAME", description = "VM to resize.")
  private ResourceId name = VmCommands.NONE;

  @Option(names = "--memory", paramLabel = "SIZE", description = "New memory, such as 8G.")
  private @Nullable String memory;

  @Option(names = "--cpus", paramLabel = "NUMBER", description = "New number of virtual CPUs.")
  private @Nullable Integer cpus;

  @Option(
      names = "--disk",
      paramLabel = "[+]SIZE",
      description = "New size of the disk, such as 80G, or the size to add, such as +30G.")
  private @Nullable String disk;

  ResizeVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if ((disk == null) == (memory == null && cpus == null)) {
      throw StorageOptions.usage(
          disk == null ? "no new size was given" : "--disk cannot be combined with other sizes",
          "use either --disk, or one or both of --memory and --cpus");
    }
    ClusterVm vm = ClusterVm.named(new Session(context), name);
    if (disk != null) {
      return grow(vm, disk);
    }
    VmDefinition resized = resized(vm);
    String text = resized.text();
    if (memory != null) {
      requireMemory(vm, resized.memoryBytes());
    }
    return new ResourceEditor(context, options, preview)
        .run(
            "resized",
            name,
            edits -> {
              edits.setParameter(name.value(), VmParameters.DEFINITION, text);
              return false;
            },
            () -> {});
  }

  /** Otherwise, the restart would stop a VM that cannot start again. */
  private void requireMemory(ClusterVm vm, long bytes) {
    List<NodeName> nodes =
        Stream.concat(
                vm.node().stream(),
                vm.volumes().stream().flatMap(volume -> volume.nodes().stream()))
            .distinct()
            .toList();
    HypervisorType hypervisor = vm.isXen() ? HypervisorType.XEN : HypervisorType.QEMU;
    new JobStarter(context, JobOptions.of(options, preview))
        .send(new VolumeRequest.CheckVmMemory(nodes, hypervisor, bytes), true);
  }

  private int grow(ClusterVm vm, String size) {
    if (vm.disks().size() != 1 || vm.volumes().size() != 1) {
      throw new CommandFailure(
          ApiError.Kind.REFUSED,
          VolumeError.VM_UNSUPPORTED,
          "--disk needs a VM with one disk, on a volume that the cluster has created",
          Fix.hactl("volume", "grow", "VOLUME", "--size", size));
    }
    ManagedVolume volume = vm.volumes().getFirst();
    long bytes =
        StorageOptions.bytes(size.replaceFirst("^\\+", ""))
            + (size.startsWith("+") ? volume.bytes() : 0);
    return new JobStarter(context, JobOptions.of(options, preview))
        .run(new VolumeRequest.GrowVolume(volume.name(), bytes));
  }

  private VmDefinition resized(ClusterVm vm) {
    if (vm.file().isPresent()) {
      throw new CommandFailure(
          ApiError.Kind.REFUSED,
          VolumeError.VM_UNSUPPORTED,
          name + " is defined in " + vm.file().get() + ", which the cluster does not change",
          Fix.hactl("restart", name).after("edit that file on every node, and run"));
    }
    VmDefinition old =
        vm.definition()
            .orElseThrow(() -> ResourceEditor.manualEdit("the VM's definition is invalid"));
    long bytes = memory == null ? old.memoryBytes() : StorageOptions.bytes(memory);
    int count = cpus == null ? old.cpus() : cpus;
    VmSizes.problem(bytes, count)
        .ifPresent(problem -> {
          throw StorageOptions.usage(problem, VmSizes.EXAMPLE);
        });
    try {
      VmDefinition next = memory == null ? old : old.withMemory(bytes >> 20);
      next = cpus == null ? next : next.withCpus(count);
      if (next.memoryBytes() != bytes || next.cpus() != count) {
        throw ResourceEditor.manualEdit("the VM's definition has no plain value to replace");
      }
      return next;
    } catch (IllegalArgumentException e) {
      throw ResourceEditor.manualEdit("cannot resize " + name + ": " + e.getMessage());
    }
  }
}
