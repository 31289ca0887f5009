package ha.cli.command.vm;

import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.ResourceId;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl vm cd}. */
record CdCommands(Context context) {

  CommandLine group() {
    return CommandGroup.of(
        "cd",
        "Insert or eject the CD of a VM, also while it runs.",
        "use the subcommand 'insert' or 'eject'",
        new InsertCdCommand(),
        new EjectCdCommand());
  }

  /** The arguments of both commands. */
  abstract static class CdCommand implements Callable<Integer> {
    @Mixin final JobOptions options = new JobOptions();

    @Parameters(index = "0", paramLabel = "VM", description = "VM to change.")
    ResourceId vm = VmCommands.NONE;
  }

  @Command(name = "insert", description = "Insert a CD, in place of the current one.")
  final class InsertCdCommand extends CdCommand {
    @Parameters(
        index = "1",
        paramLabel = "ISO",
        description = "Name from hactl image list, or a path that exists on both nodes.")
    private Path iso = Path.of("");

    @Override
    public Integer call() {
      String value =
          LibraryImage.isName(iso.toString())
              ? iso.toString()
              : iso.toAbsolutePath().normalize().toString();
      return new JobStarter(context, options)
          .run(VolumeRequest.ChangeVm.of(vm, Map.of(VmSpec.ISO, value), List.of()));
    }
  }

  @Command(name = "eject", description = "Eject the CD, even if the guest has mounted it.")
  final class EjectCdCommand extends CdCommand {
    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .run(VolumeRequest.ChangeVm.of(vm, Map.of(), List.of(VmSpec.ISO)));
    }
  }
}
