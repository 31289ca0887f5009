package ha.cli.command.vm;

import ha.api.ApiError.Kind;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSizes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm disk} and {@code hactl vm network}. */
record VmDeviceCommands(Context context) {
  private static final String HINT = "use the subcommand 'add' or 'remove'";

  CommandLine disks() {
    return CommandGroup.of(
        "disk",
        "Add or remove a disk of a VM, also while it runs.",
        HINT,
        new AddDiskCommand(),
        new RemoveDiskCommand());
  }

  CommandLine networks() {
    return CommandGroup.of(
        "network",
        "Add or remove a network interface of a VM, also while it runs.",
        HINT,
        new AddNetworkCommand(),
        new RemoveNetworkCommand());
  }

  /** The arguments of all four commands. */
  abstract class DeviceCommand implements Callable<Integer> {
    @Mixin final JobOptions options = new JobOptions();

    @Parameters(index = "0", paramLabel = "VM", description = "VM to change.")
    ResourceId vm = VmCommands.NONE;

    @Parameters(
        index = "1",
        paramLabel = "NAME",
        description = "Name of the device in the configuration.")
    ResourceId device = VmCommands.NONE;

    int add(String section, List<String> existing, Map<String, String> values) {
      String prefix = section + "." + device + ".";
      if (existing.contains(device.value())) {
        throw new CommandFailure(
            Kind.CONFLICT,
            VolumeError.VM_CHANGE_INVALID,
            "'" + device + "' is already one of the " + section + " of " + vm,
            Fix.advice("choose another name"),
            Fix.hactl("vm", "set", vm, prefix + "KEY=VALUE"));
      }
      Map<String, String> set = new TreeMap<>();
      values.forEach((key, value) -> set.put(prefix + key, value));
      return new JobStarter(context, options).run(ChangeVm.of(vm, set, List.of()));
    }

    ClusterVm current() {
      return ClusterVm.named(new Session(context), vm);
    }
  }

  @Command(
      name = "add",
      description = "Create a disk and attach it, or attach a detached disk again.")
  final class AddDiskCommand extends DeviceCommand {
    @Option(
        names = "--size",
        paramLabel = "SIZE",
        description = "Size, such as 200G (default: that of the image or of the detached disk).")
    private @Nullable String size;

    @Option(
        names = "--image",
        paramLabel = "FILE",
        description =
            "Disk image to copy to the new disk: a name from hactl image list, or a file or block"
                + " device on this node.")
    private @Nullable Path image;

    @Option(
        names = "--format",
        paramLabel = "FORMAT",
        description = "Format of the image (default: the file extension).")
    private @Nullable String format;

    @Override
    public Integer call() {
      ClusterVm now = current();
      Map<String, String> values = new TreeMap<>();
      Optional.ofNullable(size)
          .map(StorageOptions::bytes)
          .or(() -> now.diskBytes(device.value()))
          .ifPresent(bytes -> values.put("size", VmSizes.text(bytes)));
      CreateVmCommand.diskImage(context, image, format)
          .ifPresent(source ->
              values.putAll(
                  LibraryImage.isName(source.path())
                      ? Map.of("image", source.path())
                      : Map.of(
                          "image",
                          source.path(),
                          "format",
                          source.format().text(),
                          "image-node",
                          source.node().value())));
      if (values.isEmpty()) {
        throw StorageOptions.usage(
            "a new disk needs a size or an image", "add an option such as --size 200G");
      }
      return add("disks", now.requireSpec().disks(), values);
    }
  }

  @Command(
      name = "remove",
      description = {
        "Detach a disk. Unmount it in the guest first.",
        "Its data remains, unless you add --delete."
      })
  final class RemoveDiskCommand extends DeviceCommand {
    @Option(names = "--delete", description = "Also delete the disk's data on both nodes.")
    private boolean delete;

    @Option(
        names = "--confirm",
        paramLabel = "NAME",
        description = "With --delete: the disk's name again, instead of the question.")
    private @Nullable String confirm;

    @Override
    public Integer call() {
      JobStarter starter = new JobStarter(context, options);
      List<String> unset = List.of("disks." + device);
      if (!delete) {
        return starter.run(ChangeVm.of(vm, Map.of(), unset));
      }
      boolean attached = current().requireSpec().disks().contains(device.value());
      return starter.runConfirmedByName(
          new ChangeVm(
              vm,
              new TreeMap<>(),
              attached ? unset : List.of(),
              Optional.of(device.value()),
              false),
          "disk",
          device,
          confirm,
          "this permanently deletes all data on the disk " + device + " of " + vm);
    }
  }

  @Command(name = "add", description = "Add a network interface.")
  final class AddNetworkCommand extends DeviceCommand {
    @Option(
        names = "--bridge",
        required = true,
        paramLabel = "NAME",
        description = "Network bridge, which must exist on both nodes.")
    private String bridge = "";

    @Option(
        names = "--mac",
        paramLabel = "ADDRESS",
        description = "MAC address (default: generated once).")
    private @Nullable String mac;

    @Option(names = "--vlan", paramLabel = "TAG", description = "VLAN tag (default: untagged).")
    private @Nullable Integer vlan;

    @Override
    public Integer call() {
      Map<String, String> values = new TreeMap<>(Map.of("bridge", bridge));
      Optional.ofNullable(mac).ifPresent(address -> values.put("mac", address));
      Optional.ofNullable(vlan).ifPresent(tag -> values.put("vlan", tag.toString()));
      return add("networks", current().requireSpec().networks(), values);
    }
  }

  @Command(name = "remove", description = "Remove a network interface.")
  final class RemoveNetworkCommand extends DeviceCommand {
    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .run(ChangeVm.of(vm, Map.of(), List.of("networks." + device)));
    }
  }
}
