package ha.cli.command.vm;

import ha.api.job.VolumeRequest.ChangeVm;
import ha.cli.Context;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm set}. */
@Command(
    name = "set",
    description = {
      "Change settings of a VM, without a restart.",
      "Disks and networks change immediately. Other changes are pending until the next start."
    },
    footer = {
      "%nExample: more memory and a larger disk",
      "  hactl vm set web memory=8G disks.data.size=300G"
    })
final class SetVmCommand implements Callable<Integer> {
  private final Context context;
  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(index = "0", paramLabel = "NAME", description = "VM to change.")
  private ResourceId name = VmCommands.NONE;

  @Parameters(
      index = "1..*",
      paramLabel = "KEY=VALUE",
      description = "Keys of the section vms, such as cpus=4 or networks.lan.bridge=br1.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--unset",
      paramLabel = "KEY",
      description = "Remove a setting, so that its default applies. Can be repeated.")
  private List<String> unset = new ArrayList<>();

  SetVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (settings.isEmpty() && unset.isEmpty()) {
      throw StorageOptions.usage("no setting was given", "add a setting such as memory=8G");
    }
    return new JobStarter(context, options).run(ChangeVm.of(name, parse(settings), unset));
  }

  static SortedMap<String, String> parse(List<String> settings) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      if (parts.length < 2 || parts[1].isBlank() || values.put(parts[0], parts[1]) != null) {
        throw StorageOptions.usage(
            "'" + parts[0] + "' needs exactly one value", "write KEY=VALUE, such as memory=8G");
      }
    }
    return values;
  }
}
