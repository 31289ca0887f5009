package ha.cli.command.vm;

import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm clone}. */
@Command(
    name = "clone",
    description = {
      "Create a VM as a copy of another one, which can keep running.",
      "The clone has its own disks, UUID and MAC addresses. cloud-init gives it a new host name and"
          + " new host keys."
    },
    footer = {"%nExample:", "  hactl vm clone web web2 --address 10.0.0.51/24"})
final class CloneVmCommand implements Callable<Integer> {
  private final Context context;
  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(index = "0", paramLabel = "NAME", description = "VM to copy.")
  private ResourceId original = VmCommands.NONE;

  @Parameters(index = "1", paramLabel = "NEW-NAME", description = "Name of the clone.")
  private ResourceId name = VmCommands.NONE;

  @Option(
      names = "--snapshot",
      paramLabel = "NAME",
      description = "Copy this snapshot instead of the current disks.")
  private @Nullable String snapshot;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS/PREFIX",
      description = "Static IP address that cloud-init gives the clone.")
  private @Nullable String address;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Setting that differs from the original, such as memory=8G. Can be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--start",
      negatable = true,
      description = "Start the clone (default: if cloud-init gives it its own address).")
  private @Nullable Boolean start;

  CloneVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    SortedMap<String, String> values = SetVmCommand.parse(settings);
    if (address != null) {
      values.put("cloud-init.address", address);
    }
    return new JobStarter(context, options)
        .run(
            new VolumeRequest.CloneVm(
                original, name, Optional.ofNullable(snapshot), values, Optional.ofNullable(start)));
  }
}
