package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.SnapshotView;
import ha.cli.command.volume.SnapshotView.SnapshotSummary;
import ha.model.ResourceId;
import ha.model.vm.VmRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm snapshot}. */
record SnapshotCommands(Context context) {
  CommandLine group() {
    return CommandGroup.of(
        "snapshot",
        "Take a snapshot of a VM before a risky change, and roll back to it.",
        "use the subcommand 'create', 'list', 'rollback' or 'remove'",
        new CreateSnapshotCommand(),
        new ListSnapshotsCommand(),
        new RollBackSnapshotCommand(),
        new RemoveSnapshotCommand());
  }

  private static List<SnapshotSummary> snapshots(ManagedVolumeList state, Optional<ResourceId> vm) {
    return state.vms().stream()
        .filter(record -> vm.orElse(record.name()).equals(record.name()))
        .sorted(Comparator.comparing(VmRecord::name))
        .flatMap(record ->
            state.volumes().stream()
                .filter(volume -> volume.id().equals(record.volumeId()))
                .flatMap(volume -> volume.snapshots().stream())
                .map(snapshot -> SnapshotSummary.of(record.name(), snapshot)))
        .toList();
  }

  /** The arguments of the commands that start a job. */
  abstract static class SnapshotCommand implements Callable<Integer> {
    @Mixin final JobOptions options = new JobOptions();

    @Parameters(index = "0", paramLabel = "VM", description = "Name of the VM.")
    ResourceId vm = VmCommands.NONE;

    @Parameters(index = "1", paramLabel = "NAME", description = "Name of the snapshot.")
    String snapshot = "";
  }

  @Command(
      name = "create",
      description = {
        "Take a snapshot of all disks and the settings of a VM, also while it runs.",
        "A snapshot slows down the VM's writes, and is no backup. A VM can have two."
      })
  final class CreateSnapshotCommand extends SnapshotCommand {
    @Override
    public Integer call() {
      return new JobStarter(context, options).run(new CreateSnapshot(vm, snapshot));
    }
  }

  @Command(name = "list", description = "List the snapshots of one VM or of all VMs.")
  final class ListSnapshotsCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "VM", description = "Default: all VMs.")
    private @Nullable ResourceId vm;

    @Override
    public Integer call() {
      ManagedVolumeList state = new Session(context).ask(Endpoints.MANAGED_VOLUMES);
      if (vm != null && state.vms().stream().noneMatch(record -> record.name().equals(vm))) {
        ClusterVm.named(new Session(context), vm);
      }
      List<SnapshotSummary> found = snapshots(state, Optional.ofNullable(vm));
      context.show(found, page -> SnapshotView.list(page, found, context.now()));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "rollback",
      description = {
        "Shut a VM down, restore its disks and settings from a snapshot, and start it again.",
        "Everything that the VM has written since the snapshot is lost. The snapshot remains."
      })
  final class RollBackSnapshotCommand extends SnapshotCommand {
    @Option(names = "--keep-settings", description = "Restore only the data on the disks.")
    private boolean keepSettings;

    @Option(
        names = "--include-detached",
        description = "Also overwrite the disks that were detached at the time of the snapshot.")
    private boolean includeDetached;

    @Option(
        names = "--confirm",
        paramLabel = "VM",
        description = "The VM's name again, instead of the question.")
    private @Nullable String confirm;

    @Override
    public Integer call() {
      Optional<SnapshotSummary> found =
          snapshots(new Session(context).ask(Endpoints.MANAGED_VOLUMES), Optional.of(vm)).stream()
              .filter(one -> one.name().equals(snapshot))
              .findFirst();
      return new JobStarter(context, options)
          .runConfirmedByName(
              new RollBackSnapshot(
                  vm,
                  snapshot,
                  found.map(SnapshotSummary::id),
                  keepSettings,
                  Optional.of(true).filter(_ -> includeDetached)),
              "VM",
              vm,
              confirm,
              "this stops %s, and permanently deletes all that it has written since the snapshot '%s'%s"
                  .formatted(
                      vm,
                      snapshot,
                      found.map(one -> ", " + one.age(context.now()) + " ago").orElse("")));
    }
  }

  @Command(
      name = "remove",
      description = "Delete a snapshot. The VM and its disks stay as they are.")
  final class RemoveSnapshotCommand extends SnapshotCommand {
    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .runConfirmed(
              new RemoveSnapshot(vm, snapshot),
              "Delete the snapshot '" + snapshot + "' of " + vm + "?",
              "You can no longer roll " + vm + " back to '" + snapshot + "' after this.");
    }
  }
}
