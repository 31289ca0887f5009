package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.job.VmResizePlan;
import ha.api.job.VmResizeRequest;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.ResourceId;
import ha.model.ledger.Revision;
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
    Session session = new Session(context);
    if (disk != null) {
      return grow(ClusterVm.named(session, name), disk);
    }
    Optional<Long> bytes = Optional.ofNullable(memory).map(StorageOptions::bytes);
    VmResizeRequest request = new VmResizeRequest(name, bytes, Optional.ofNullable(cpus));
    VmResizePlan plan = session.ask(Endpoints.PLAN_VM_RESIZE, request);
    Revision base = session.revision(Optional.of(plan.base()));
    return new ResourceEditor(context, options, preview)
        .applyText(base, plan.yaml(), "resized resource " + name, false, () -> {});
  }

  private int grow(ClusterVm vm, String size) {
    Fix byName =
        vm.spec().isPresent()
            ? Fix.hactl("vm", "set", name, "disks.DISK.size=SIZE")
            : Fix.hactl("volume", "grow", "VOLUME", "--size", size);
    vm.requireOwnDisks(byName);
    if (vm.config().disks().size() != 1 || vm.volumes().size() != 1) {
      throw new CommandFailure(
          VolumeError.VM_UNSUPPORTED,
          "--disk needs a VM with one disk, on a volume that the cluster has created",
          byName);
    }
    ManagedVolume volume = vm.volumes().getFirst();
    long bytes =
        StorageOptions.bytes(size.replaceFirst("^\\+", ""))
            + (size.startsWith("+") ? volume.bytes() : 0);
    return new JobStarter(context, JobOptions.of(options, preview))
        .run(
            vm.record()
                .filter(_ -> bytes > volume.bytes())
                .<VolumeRequest>map(typed ->
                    ChangeVm.of(
                        name,
                        Map.of(
                            "disks." + typed.spec().disks().getFirst() + ".size",
                            VmSizes.text(bytes)),
                        List.of()))
                .orElseGet(() -> new VolumeRequest.GrowVolume(volume.name(), bytes)));
  }
}
