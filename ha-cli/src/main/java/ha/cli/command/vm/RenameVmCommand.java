package ha.cli.command.vm;

import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.ResourceId;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl vm rename}. */
@Command(
    name = "rename",
    description = {
      "Rename a stopped VM.",
      "It keeps its disks, snapshots and backups. Its volume and the guest's host name do not"
          + " change."
    },
    footer = {"%nExample:", "  hactl vm rename web shop"})
final class RenameVmCommand implements Callable<Integer> {
  private final Context context;
  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(index = "0", paramLabel = "NAME", description = "VM to rename.")
  private ResourceId name = VmCommands.NONE;

  @Parameters(index = "1", paramLabel = "NEW-NAME", description = "Its new name.")
  private ResourceId newName = VmCommands.NONE;

  RenameVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new JobStarter(context, options).run(new VolumeRequest.RenameVm(name, newName));
  }
}
