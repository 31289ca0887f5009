package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PlanView;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.volume.JobPreview;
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

  @Option(
      names = "--if-exists",
      description = "Change nothing and exit with code 0 if the VM is not configured.")
  private boolean ifExists;

  RemoveVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (ifExists && ConfiguredVm.named(new Session(context).definitions(), name).isEmpty()) {
      return JobStarter.unchanged(context, "no changes: " + name + " does not exist");
    }
    ClusterVm vm = ClusterVm.named(new Session(context), name);
    List<ManagedVolume> delete = deleteDisks ? vm.volumes() : List.of();
    if (deleteDisks) {
      requireDeletable(vm);
    }
    ResourceEditor.ResourceChange removal =
        edits -> {
          edits.remove(name.value());
          return false;
        };
    VmJobClient jobs = new VmJobClient(context, options, preview);
    RemoveVm request = new RemoveVm(name, delete.stream().map(ManagedVolume::id).toList());
    Optional<JobAnswer> planned =
        jobs.planned(request).filter(_ -> !new Session(context).status().maintenance());
    String yaml =
        planned
            .flatMap(JobAnswer::yaml)
            .orElseGet(() ->
                new ResourceEditor(context, options, preview)
                    .edited(new Session(context).revision(Optional.empty()), removal));
    if (preview.dryRun()) {
      return new ResourceEditor(context, options, preview)
          .review(yaml, name, planned, false, () -> ExitCode.OK);
    }
    if (planned.isEmpty() && !options.waits()) {
      throw StorageOptions.usage("the VM must stop before it can be removed", "omit --no-wait");
    }
    Order stop = new Order.TargetRoleOrder(name, Role.STOPPED, Optional.empty(), options.reason());
    int code;
    if (deleteDisks && planned.isPresent()) {
      code = jobs.starter().runConfirmedByName(request, "VM", name, confirm, deletion(delete));
    } else {
      planned
          .filter(_ -> !context.json())
          .ifPresent(
              answer -> context.print(JobPreview.warnings(context.page(), answer, List.of())));
      confirm(stop, delete);
      code =
          planned.isPresent()
              ? jobs.run(request, planned.get())
              : new VmStepsWithoutJob(context, options, preview, name)
                  .remove(stop, removal, delete);
    }
    if (code == ExitCode.OK && !deleteDisks && !context.json()) {
      showRemainingDisks(vm);
    }
    return code;
  }

  private void showRemainingDisks(ClusterVm vm) {
    for (ManagedVolume volume : vm.volumes()) {
      if (otherUsers(vm, volume).isEmpty()) {
        context.print(
            context
                .page()
                .remark(
                    "The disk remains. To delete it, run: hactl volume remove " + volume.name()));
      }
    }
  }

  private void requireDeletable(ClusterVm vm) {
    Fix keep = Fix.advice("omit --delete-disks");
    vm.requireOwnDisks(keep);
    if (vm.volumes().isEmpty()
        || !vm.config().disks().stream()
            .allMatch(disk -> vm.volumes().stream().anyMatch(volume -> volume.isAt(disk)))) {
      throw new CommandFailure(
          VolumeError.VM_UNSUPPORTED,
          "not all disks of " + name + " are volumes that the cluster has created",
          Fix.advice("omit --delete-disks, and delete the disks yourself"));
    }
    for (ManagedVolume volume : vm.volumes()) {
      List<ResourceId> others = otherUsers(vm, volume);
      if (!others.isEmpty()) {
        throw new CommandFailure(
            VolumeError.VOLUME_IN_USE,
            "the volume '" + volume.name() + "' is also used by " + Phrases.all(others),
            keep);
      }
    }
  }

  private List<ResourceId> otherUsers(ClusterVm vm, ManagedVolume volume) {
    return vm.ownership().usersOf(volume).stream().filter(user -> !user.equals(name)).toList();
  }

  private String deletion(List<ManagedVolume> volumes) {
    return "this removes "
        + name
        + ", and permanently deletes all data of "
        + Phrases.all(volumes.stream().map(ManagedVolume::name).toList());
  }

  private void confirm(Order stop, List<ManagedVolume> delete) {
    if (deleteDisks) {
      JobStarter.confirmByName(context, "VM", name, confirm, deletion(delete));
    } else {
      PlanSummary plan = new RequestRunner(context, options).preview(stop);
      new Consent(context, options.yes())
          .ask(page -> PlanView.onto(page, plan), "Stop and remove " + name + "?");
    }
  }
}
