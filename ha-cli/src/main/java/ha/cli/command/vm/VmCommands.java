package ha.cli.command.vm;

import ha.api.ClusterStatus;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ConvertVm;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.control.MigrateCommand;
import ha.cli.command.control.ResourceCommands;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.vm.VmView.VmSummary;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.status.BackupAges;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl vm}. */
public record VmCommands(Context context) {
  static final ResourceId NONE = new ResourceId("none");

  public CommandLine group() {
    return CommandGroup.of(
        "vm",
        "Create and manage virtual machines on KVM or Xen.",
        "use a subcommand such as 'create', 'list', 'show', 'set', 'disk' or 'remove'",
        new CreateVmCommand(context),
        new ImportVmCommand(context),
        new ListVmsCommand(),
        new ShowVmCommand(),
        new ResourceCommands(context).new Start(),
        new ResourceCommands(context).new Stop(),
        new ResourceCommands(context).new Restart(),
        new MigrateCommand(context).spec(),
        new VmConsoleCommand(context),
        new SetVmCommand(context),
        new VmDeviceCommands(context).disks(),
        new VmDeviceCommands(context).networks(),
        new CdCommands(context).group(),
        new SnapshotCommands(context).group(),
        new VmBackupCommands(context).group(),
        new RestoreVmCommand(context),
        new ApplyVmCommand(),
        new ConvertVmCommand(),
        new ResizeVmCommand(context),
        new ExportVmCommand(context),
        new BalanceVmsCommand(context),
        new CloneVmCommand(context),
        new RenameVmCommand(context),
        new RemoveVmCommand(context),
        new AdoptVmCommand(context),
        new SetUpSshCommand());
  }

  @Command(name = "list", description = "List the VMs, with their nodes, sizes and last backups.")
  final class ListVmsCommand implements Callable<Integer> {
    @Override
    public Integer call() {
      Session session = new Session(context);
      ClusterStatus status = session.status();
      List<VmSummary> vms =
          ClusterVm.all(session, status).stream().map(vm -> VmSummary.of(vm, session)).toList();
      context.show(vms, page -> VmView.list(page, vms, new BackupAges(status.at())));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "setup-ssh",
      description = {
        "Set up SSH between the two nodes of a VM, which live migration needs.",
        "Use it after adopting a VM. hactl vm create does it automatically."
      })
  final class SetUpSshCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "VM whose disk is a volume of the cluster.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      ManagedVolume volume =
          ClusterVm.named(new Session(context), name).volumes().stream()
              .findFirst()
              .orElseThrow(() ->
                  new CommandFailure(
                      VolumeError.VM_UNSUPPORTED,
                      "no disk of " + name + " is a volume that the cluster has created",
                      Fix.advice("set up the keys with ssh-keygen and ssh-copy-id")));
      return new JobStarter(context, options).run(new VolumeRequest.SetUpSsh(volume.name()));
    }
  }

  @Command(name = "show", description = "Show the state, the size and the disks of a VM.")
  final class ShowVmCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "VM to show.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      Session session = new Session(context);
      ClusterStatus status = session.status();
      VmSummary vm = VmSummary.of(ClusterVm.named(session, status, name), session);
      context.show(vm, page -> VmView.show(page, vm, new BackupAges(status.at())));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "apply",
      description = {
        "Create or change a VM as the active configuration describes it.",
        "The cluster does this automatically. Use the command to retry after a failed job."
      })
  final class ApplyVmCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Name of the VM.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      return new JobStarter(context, options).run(new ApplyVm(name, Optional.empty(), false));
    }
  }

  @Command(
      name = "convert",
      description = {
        "Move a Xen VM, or a VM from an older hactl vm create, to the section vms without a"
            + " restart."
      })
  final class ConvertVmCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Name of the VM.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      return new JobStarter(context, options).run(new ConvertVm(name));
    }
  }
}
