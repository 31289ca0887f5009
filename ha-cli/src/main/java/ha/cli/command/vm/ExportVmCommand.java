package ha.cli.command.vm;

import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.ResourceId;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl vm export}. */
@Command(
    name = "export",
    description = {
      "Copy a VM to files that libvirt or xl starts without the cluster.",
      "Writes the disks as sparse raw images, the firmware state and the definition. The VM can"
          + " keep running."
    },
    footer = {"%nExample:", "  hactl vm export web /mnt/usb"})
final class ExportVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(index = "0", paramLabel = "NAME", description = "VM to export.")
  private ResourceId name = VmCommands.NONE;

  @Parameters(
      index = "1",
      paramLabel = "DIRECTORY",
      description = "Existing directory on this server.")
  private Path directory = Path.of("");

  ExportVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new JobStarter(context, options)
        .run(
            new VolumeRequest.ExportVm(
                name,
                new Session(context).here(),
                directory.toAbsolutePath().normalize().toString()));
  }
}
