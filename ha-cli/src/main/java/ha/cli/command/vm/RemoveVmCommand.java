package ha.cli.command.vm;

import ha.api.ApiError;
import ha.api.Order;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm remove}. */
@Command(
    name = "remove",
    aliases = "delete",
    description = {
      "Shut a VM down, and remove it from the cluster.",
      "Its volumes remain, unless you add --delete-disks."
    })
final class RemoveVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();

  @Parameters(paramLabel = "NAME", description = "VM to remove.")
  private ResourceId name = VmCommands.NONE;

  @Option(names = "--delete-disks", description = "Also delete the VM's volumes on both nodes.")
  private boolean deleteDisks;

  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description = "With --delete-disks: the VM's name again, instead of the question.")
  private @Nullable String confirm;

  RemoveVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (!options.waits()) {
      throw StorageOptions.usage("the VM must stop before it can be removed", "omit --no-wait");
    }
    ClusterVm vm = ClusterVm.named(new Session(context), name);
    List<ResourceId> volumes = vm.volumes().stream().map(ManagedVolume::name).toList();
    if (deleteDisks && (volumes.isEmpty() || volumes.size() != vm.config().disks().size())) {
      throw new CommandFailure(
          ApiError.Kind.REFUSED,
          VolumeError.VM_UNSUPPORTED,
          "not all disks of " + name + " are volumes that the cluster has created",
          Fix.advice("omit --delete-disks, and delete the disks yourself"));
    }
    ResourceEditor.ResourceChange removal =
        edits -> {
          edits.remove(name.value());
          return false;
        };
    Context quiet = VmCommands.withoutJson(context);
    ResourceEditor editor =
        new ResourceEditor(deleteDisks && !preview.dryRun() ? quiet : context, options, preview);
    if (preview.dryRun()) {
      return editor.run("removed", name, removal, () -> {});
    }
    editor.check(removal);
    int code = stop(new RequestRunner(quiet, options), volumes);
    if (code == ExitCode.OK) {
      code =
          editor.run(
              "removed",
              name,
              removal,
              () -> VmCommands.clearStop(context, name, options.reason()));
    }
    return code == ExitCode.OK ? finish(volumes) : code;
  }

  /** A removed resource has no constraints, so its volume could be demoted while it stops. */
  private int stop(RequestRunner runner, List<ResourceId> volumes) {
    Order stop = new Order.TargetRoleOrder(name, Role.STOPPED, Optional.empty(), options.reason());
    if (!deleteDisks) {
      return runner.runDisruptive(stop, "Stop and remove " + name + "?", Verdict.stopped(name));
    }
    JobStarter.confirmByName(
        context,
        "VM",
        name,
        confirm,
        "this removes " + name + ", and permanently deletes all data of " + Phrases.all(volumes));
    return runner.carryOut(stop, Verdict.stopped(name));
  }

  private int finish(List<ResourceId> volumes) {
    int code = ExitCode.OK;
    for (ResourceId volume : volumes) {
      if (deleteDisks && code == ExitCode.OK) {
        Context output =
            volume.equals(volumes.getLast()) ? context : VmCommands.withoutJson(context);
        code =
            new JobStarter(output, JobOptions.of(options, preview))
                .run(new VolumeRequest.RemoveVolume(volume));
      } else if (!context.json()) {
        context.print(
            context
                .page()
                .remark("The disk remains. To delete it, run: hactl volume remove " + volume));
      }
    }
    return code;
  }
}
