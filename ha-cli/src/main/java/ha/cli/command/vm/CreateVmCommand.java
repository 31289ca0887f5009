package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.api.job.VolumeRequest;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.cli.command.volume.StorageOptions.NodePairOptions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.DiskImage;
import ha.model.vm.DiskImage.ImageFormat;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm create}. */
@Command(
    name = "create",
    description = {
      "Create a VM on its own replicated volume or on a cluster file system, and start it.",
      "The source is a disk image (--image), an installation medium (--iso) or an existing volume"
          + " (--volume)."
    },
    footer = {
      "%nExample: a VM from a cloud image",
      "  hactl vm create web --image debian.qcow2 --memory 4G --disk 40G \\",
      "      --ssh-key ~/.ssh/id_ed25519.pub"
    })
final class CreateVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();
  @Mixin private final FileSystemOption fileSystem = new FileSystemOption();
  @Mixin private final NodePairOptions pair = new NodePairOptions();
  @Mixin private final FirmwareOptions firmware = new FirmwareOptions();
  @Mixin private final CloudInitOptions cloudInit = new CloudInitOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the VM. Its volume is named NAME-disk.")
  private ResourceId name = VmCommands.NONE;

  @Option(
      names = "--image",
      paramLabel = "FILE",
      description =
          "Disk image to copy to the new volume: a name from hactl image list, or a file or block"
              + " device on this node.")
  private @Nullable Path image;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "Format of the image: raw, qcow2, vmdk, vhdx, vhd or vdi (default: the file extension).")
  private @Nullable String format;

  @Option(
      names = "--iso",
      paramLabel = "FILE",
      description =
          "Installation medium: a name from hactl image list, or a path that exists on both nodes.")
  private @Nullable Path iso;

  @Option(
      names = "--volume",
      paramLabel = "NAME",
      description = "Existing volume to use as the disk, without changing it.")
  private @Nullable ResourceId volume;

  @Option(names = "--memory", paramLabel = "SIZE", description = "Memory (default: 2G).")
  private String memory = "2G";

  @Option(names = "--cpus", paramLabel = "NUMBER", description = "Virtual CPUs (default: 2).")
  private int cpus = 2;

  @Option(
      names = "--disk",
      paramLabel = "SIZE",
      description = "Size of the VM's disk (default: that of the image).")
  private @Nullable String disk;

  @Option(
      names = "--physical-disk",
      paramLabel = "[NODE=]DEVICE",
      description = "Blank disk, such as /dev/sdb, if the nodes have no LVM volume group yet.")
  private List<String> physicalDisks = new ArrayList<>();

  @Option(
      names = "--start-on",
      paramLabel = "NODE",
      description = "Server for the first start (default: the one with more free memory).")
  private @Nullable NodeName startOn;

  @Option(
      names = "--vg",
      paramLabel = "[NODE=]NAME",
      description = "Existing LVM volume group, as for hactl volume create.")
  private List<String> volumeGroups = new ArrayList<>();

  @Option(
      names = "--bridge",
      paramLabel = "NAME",
      description = "Network bridge (default: the only one that both nodes have).")
  private @Nullable String bridge;

  @Option(
      names = "--hypervisor",
      paramLabel = "kvm|xen|qemu",
      description =
          "Hypervisor (default: xen in a dom0, otherwise kvm). qemu is a slow emulation for"
              + " trials.")
  private @Nullable String hypervisor;

  @Option(
      names = "--cpu-model",
      paramLabel = "MODEL",
      description = "CPU model for KVM (default: the most capable one that both nodes support).")
  private @Nullable String cpuModel;

  @Option(
      names = "--no-ssh-setup",
      description = "Do not set up SSH between the nodes, which live migration needs.")
  private boolean noSshSetup;

  @Option(names = "--no-start", description = "Add the VM as stopped.")
  private boolean noStart;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Further setting as for hactl vm set, such as xen-type=hvm. Can be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--if-missing",
      description = "Change nothing and exit with code 0 if the VM is already configured.")
  private boolean ifMissing;

  CreateVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (disk != null && disk.contains("/")) {
      throw StorageOptions.usage(
          "--disk needs the size of the VM's disk, such as 40G",
          "to create a volume group on a blank disk, use --physical-disk " + disk);
    }
    if (ifMissing && ConfiguredVm.named(new Session(context).definitions(), name).isPresent()) {
      return JobStarter.unchanged(context, "no changes: " + name + " already exists");
    }
    if (startOn != null) {
      settings.add(VmSpec.START_ON + "=" + startOn);
    }
    return new JobStarter(context, options)
        .run(
            new VolumeRequest.CreateVm(
                name,
                StorageOptions.bytes(memory),
                cpus,
                diskImage(context, image, format),
                Optional.ofNullable(iso).map(path -> ImageCommands.nameOrPath(context, path)),
                Optional.ofNullable(volume),
                Optional.ofNullable(disk).map(StorageOptions::bytes),
                fileSystem.addedTo(
                    StorageOptions.target("--physical-disk", physicalDisks, volumeGroups, pair)),
                Optional.ofNullable(hypervisor).map(CreateVmCommand::hypervisor),
                Optional.ofNullable(bridge),
                Optional.ofNullable(cpuModel),
                cloudInit.settings(image != null),
                !noSshSetup,
                !noStart,
                firmware.addedTo(SetVmCommand.parse(settings))));
  }

  /** The extension img is not accepted, because it is used for both raw and qcow2. */
  static Optional<DiskImage> diskImage(
      Context context, @Nullable Path path, @Nullable String format) {
    if (path == null) {
      if (format != null) {
        throw StorageOptions.usage("--format needs --image", "add --image FILE, or omit --format");
      }
      return Optional.empty();
    }
    String wanted = format != null ? format : path.toString().replaceFirst("(?s).*\\.", "");
    ImageFormat found =
        ImageFormat.named(wanted)
            .orElseThrow(() ->
                StorageOptions.usage(
                    format != null
                        ? "'" + format + "' is not a supported image format"
                        : "the name " + path + " does not show the format of the image",
                    ForeignFiles.advice(path)
                        .orElse(
                            "set --format to raw, qcow2, vmdk, vhdx, vhd or vdi; Ubuntu's .img"
                                + " files are qcow2, and a block device is usually raw")));
    return Optional.of(
        new DiskImage(new Session(context).here(), ImageCommands.nameOrPath(context, path), found));
  }

  static HypervisorType hypervisor(String text) {
    return Arrays.stream(HypervisorType.values())
        .filter(type -> type.text().equals(text))
        .findFirst()
        .orElseThrow(() ->
            StorageOptions.usage("'" + text + "' is not a hypervisor", "use kvm, xen or qemu"));
  }
}
