package ha.cli.command.vm;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.RequestError;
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
    if (deleteDisks) {
      requireDeletable(vm);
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
    return code == ExitCode.OK ? finish(vm) : code;
  }

  private void requireDeletable(ClusterVm vm) {
    Fix keep = Fix.advice("omit --delete-disks");
    vm.requireOwnDisks(keep);
    if (vm.volumes().isEmpty() || vm.volumes().size() != vm.config().disks().size()) {
      throw new CommandFailure(
          ApiError.Kind.REFUSED,
          VolumeError.VM_UNSUPPORTED,
          "not all disks of " + name + " are volumes that the cluster has created",
          Fix.advice("omit --delete-disks, and delete the disks yourself"));
    }
    for (ManagedVolume volume : vm.volumes()) {
      List<ResourceId> others = otherUsers(vm, volume);
      if (!others.isEmpty()) {
        throw new CommandFailure(
            ApiError.Kind.REFUSED,
            VolumeError.VOLUME_IN_USE,
            "the volume '" + volume.name() + "' is also used by " + Phrases.all(others),
            keep);
      }
    }
  }

  private List<ResourceId> otherUsers(ClusterVm vm, ManagedVolume volume) {
    return vm.ownership().usersOf(volume).stream().filter(user -> !user.equals(name)).toList();
  }

  /** The question and the shutdown can take long enough for the volume's name to be reused. */
  private void requireSameVolume(ManagedVolume confirmed) {
    if (new Session(context)
        .ask(Endpoints.MANAGED_VOLUMES).volumes().stream()
            .noneMatch(volume -> volume.id().equals(confirmed.id()))) {
      throw new CommandFailure(
          ApiError.Kind.CONFLICT,
          RequestError.CLUSTER_STATE_CHANGED,
          name
              + " was removed, but another command has already deleted its volume "
              + confirmed.name(),
          Fix.hactl("volume", "list"));
    }
  }

  /** An older leader stops a removed VM without its constraints, and could demote its volume. */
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

  private int finish(ClusterVm vm) {
    List<ManagedVolume> volumes = vm.volumes();
    int code = ExitCode.OK;
    for (ManagedVolume volume : volumes) {
      if (deleteDisks && code == ExitCode.OK) {
        requireSameVolume(volume);
        Context output =
            volume.equals(volumes.getLast()) ? context : VmCommands.withoutJson(context);
        code =
            new JobStarter(output, JobOptions.of(options, preview))
                .run(new VolumeRequest.RemoveVolume(volume.name()));
      } else if (!context.json() && otherUsers(vm, volume).isEmpty()) {
        context.print(
            context
                .page()
                .remark(
                    "The disk remains. To delete it, run: hactl volume remove " + volume.name()));
      }
    }
    return code;
  }
}
