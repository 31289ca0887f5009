package ha.cli.command.vm;

import ha.api.job.VolumeRequest.ChangeVm;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.ResourceId;
import ha.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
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
      "  hactl vm set web memory=8G disks.data.size=300G",
      "%nExample: keep the replica on alice, and move the other one to carol",
      "  hactl vm set web storage.nodes=alice,carol"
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
    SortedMap<String, String> values = parse(settings);
    for (String key : values.keySet()) {
      requireDevice(key, "disk", VmSpec::disks);
      requireDevice(key, "network", VmSpec::networks);
    }
    JobStarter starter = new JobStarter(context, options);
    ChangeVm request = ChangeVm.of(name, values, unset);
    return values.containsKey(VmSpec.STORAGE_NODES)
        ? starter.runConfirmed(request, "Move the replica?")
        : starter.run(request);
  }

  /** The request also adds devices, so a misspelled name would give the guest a new one. */
  private void requireDevice(String key, String kind, Function<VmSpec, List<String>> devices) {
    String[] parts = key.split("\\.", -1);
    if (parts.length != 3 || !parts[0].equals(kind + "s")) {
      return;
    }
    VmSpec spec = ClusterVm.named(new Session(context), name).requireSpec();
    if (!devices.apply(spec).contains(parts[1])) {
      throw StorageOptions.usage(
          "'%s' is not one of the %ss of %s".formatted(parts[1], kind, name),
          "to list them, run: hactl vm show %s; to add one, use: hactl vm %s add"
              .formatted(name, kind));
    }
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
