package ha.cli.command.vm;

import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.setup.preflight.VmReadiness;
import ha.vm.InlineVms;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import ha.vm.OvaVm;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm import}. */
@Command(
    name = "import",
    description = {
      "Create a VM from an OVA file, such as an export of VMware or VirtualBox.",
      "The VM gets the disks, CPUs, memory, firmware and MAC addresses of the file. The command"
          + " lists what it does not use."
    },
    footer = {"%nExample:", "  hactl vm import shop.ova --bridge br0"})
final class ImportVmCommand implements Callable<Integer> {

  private final Context context;
  @Mixin private final JobOptions options = new JobOptions();
  @Mixin private final FileSystemOption fileSystem = new FileSystemOption();
  @Mixin private final CloudInitOptions cloudInit = new CloudInitOptions();
  @Mixin private final StorageOptions storage = new StorageOptions();
  @Mixin private final StorageOptions.NodePairOptions pair = new StorageOptions.NodePairOptions();

  @Parameters(paramLabel = "FILE", description = "OVA file on this node.")
  private Path file = Path.of("");

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the VM (default: from the file).")
  private @Nullable ResourceId name;

  @Option(
      names = "--bridge",
      paramLabel = "[NETWORK=]BRIDGE",
      description =
          "Bridge for all network interfaces, or for those on one network of the file. Can be"
              + " repeated (default for a single interface: the only bridge that both nodes have).")
  private List<String> bridges = new ArrayList<>();

  @Option(
      names = "--new-macs",
      description = "Generate new MAC addresses, to run the VM beside its original.")
  private boolean newMacs;

  @Option(
      names = "--hypervisor",
      paramLabel = "kvm|xen|qemu",
      description = "Hypervisor (default: xen in a dom0, otherwise kvm).")
  private @Nullable String hypervisor;

  @Option(
      names = "--no-ssh-setup",
      description = "Do not set up SSH between the nodes, which live migration needs.")
  private boolean noSshSetup;

  @Option(names = "--no-start", description = "Add the VM as stopped.")
  private boolean noStart;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Setting that replaces the one from the file, such as memory=8G. Can be repeated.")
  private List<String> settings = new ArrayList<>();

  ImportVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!Files.isRegularFile(file)) {
      throw StorageOptions.usage(
          file + " is not a file", "run the command on the node that has the OVA file");
    }
    Session session = new Session(context);
    OvaFiles files = new OvaFiles(file, session.here());
    try {
      return run(files);
    } finally {
      files
          .deleteUnused(session)
          .forEach(left ->
              report(
                  page -> page.add(Line.WARNING, "Delete " + left + " when the job has ended.")));
    }
  }

  private int run(OvaFiles files) throws InterruptedException {
    JobStarter starter = new JobStarter(context, options);
    VolumeRequest.CreateVm request;
    try (FileChannel channel = FileChannel.open(file)) {
      OvaArchive archive = OvaArchive.open(channel);
      OvaVm vm = OvaVm.in(archive);
      files.unpack(archive, vm, text -> report(page -> page.add(text)));
      // A refusal should not have to wait for the checksums.
      request = checkedRequest(vm, files, starter);
      report(page -> describe(page, vm));
      boolean verified = archive.verify();
      report(page ->
          page.add(
              verified
                  ? "The checksums of the manifest are correct."
                  : "The file has no checksums to verify."));
    } catch (InvalidVmException e) {
      throw new CommandFailure(
          VolumeError.OVA_INVALID,
          file + " cannot be imported, because " + e.getMessage(),
          remedy());
    } catch (IOException e) {
      throw new CommandFailure(
          VolumeError.VM_SOURCE_UNUSABLE,
          file + " cannot be read: " + e,
          Fix.advice("check the file's permissions and its disk, and repeat the command"));
    }
    return starter.run(request);
  }

  /** VMware ESXi exports a descriptor and its disks as separate files. */
  private Fix remedy() {
    String base = String.valueOf(file.getFileName());
    if (DiskImage.ImageFormat.named(ForeignFiles.extension(file)).isPresent()) {
      return Fix.hactl("vm", "create", "NAME", "--image", file, "--no-cloud-init")
          .after("this is a disk image; run");
    }
    return base.endsWith(".ovf")
        ? Fix.run(
                "tar",
                "-cf",
                base.replaceFirst("ovf$", "ova"),
                "-C",
                file.toAbsolutePath().resolveSibling(""),
                ".")
            .after("if its directory contains only this export, pack the files with")
        : Fix.advice(
            ForeignFiles.advice(file)
                .orElse(
                    "if the file is damaged, copy it again; otherwise unpack it with tar, and use"
                        + " its disks with hactl vm create --image"));
  }

  /** With JSON output, the standard output has only the job. */
  private void report(Consumer<Page> text) {
    Page page = context.page();
    text.accept(page);
    if (context.json()) {
      context.err().print(page.text());
    } else {
      context.print(page);
    }
  }

  private void describe(Page page, OvaVm vm) {
    page.add(
        "%s describes '%s' with %s, %s of memory, %s, %s and %s."
            .formatted(
                file,
                vm.name(),
                Phrases.counted(vm.cpus(), "CPU"),
                Sizes.rounded(vm.memoryBytes()),
                vm.uefi() ? (vm.secureBoot() ? "UEFI with Secure Boot" : "UEFI") : "BIOS",
                Phrases.counted(vm.disks().size(), "disk"),
                Phrases.counted(vm.networks().size(), "network interface")));
    if (vm.networks().isEmpty()) {
      page.add(Line.WARNING, "The VM gets a network interface, although the file has none.");
    } else if (!newMacs && vm.networks().stream().anyMatch(network -> network.mac().isEmpty())) {
      page.add(Line.WARNING, "An interface has no MAC address in the file, so it gets a new one.");
    }
    if (vm.lacksDrivers()) {
      page.add(
          Line.WARNING,
          "This Windows has no drivers for SATA and e1000e. It boots only if you have installed"
              + " those, or the virtio drivers, before the export.");
    }
    if (!vm.unused().isEmpty()) {
      page.heading("Not used");
      vm.unused().forEach(part -> page.add(Line.of("  - "), part));
      page.gap();
    }
  }

  /**
   * Each disk gets its declared capacity or the size of its image, whichever is larger. Only the
   * daemon can read the images, so their sizes come from a dry run.
   */
  private VolumeRequest.CreateVm checkedRequest(OvaVm vm, OvaFiles files, JobStarter starter) {
    boolean xen =
        hypervisor == null
            ? VmReadiness.isXenHost()
            : CreateVmCommand.hypervisor(hypervisor) == HypervisorType.XEN;
    SortedMap<String, String> stated = vm.hardware(xen);
    if (!vm.uefi()) {
      // Without these keys, the daemon chooses the firmware from the disk.
      stated.keySet().removeAll(Set.of(VmSpec.FIRMWARE, VmSpec.OS));
    }
    VolumeRequest.CreateVm imageSizes = request(vm, stated, files, _ -> Optional.empty());
    Optional<JobPlan> plan = starter.send(imageSizes, true).job().map(Job::plan);
    boolean uefi =
        plan.flatMap(JobPlan::target).flatMap(VmTarget::spec).filter(VmSpec::isUefi).isPresent();
    if (uefi && !vm.uefi()) {
      report(page -> page.add("The VM gets UEFI, although the descriptor does not ask for it."));
    }
    VolumeRequest.CreateVm request =
        request(
            vm,
            (uefi ? vm.withUefi() : vm).hardware(xen),
            files,
            image -> plan.flatMap(planned -> largerCapacity(image, files, planned)));
    if (!request.equals(imageSizes)) {
      starter.send(request, true);
    }
    return request;
  }

  private static Optional<Long> largerCapacity(OvaVm.OvaImage image, OvaFiles files, JobPlan plan) {
    return plan.steps().stream()
        .filter(step -> step.image().equals(Optional.of(files.of(image))))
        .findFirst()
        .filter(copy -> plan.volume(copy).bytes() < image.capacityBytes())
        .map(_ -> image.capacityBytes());
  }

  private VolumeRequest.CreateVm request(
      OvaVm vm,
      SortedMap<String, String> values,
      OvaFiles files,
      Function<OvaVm.OvaImage, Optional<Long>> diskBytes) {
    for (int i = 1; i < vm.disks().size(); i++) {
      String disk = "disks.disk" + number(i, vm.disks()) + ".";
      switch (vm.disks().get(i)) {
        case OvaVm.OvaEmptyDisk empty -> values.put(disk + "size", VmSizes.text(empty.bytes()));
        case OvaVm.OvaImage image -> {
          diskBytes.apply(image).ifPresent(bytes -> values.put(disk + "size", VmSizes.text(bytes)));
          DiskImage source = files.of(image);
          values.put(disk + "image", source.path());
          source.member().ifPresent(member -> values.put(disk + "image-member", member));
          values.put(disk + "format", image.format().text());
          values.put(disk + "image-node", source.node().value());
        }
      }
    }
    addNetworks(vm, values);
    values.putAll(SetVmCommand.parse(settings));
    OvaVm.OvaImage boot = (OvaVm.OvaImage) vm.disks().getFirst();
    return new VolumeRequest.CreateVm(
        name != null ? name : defaultName(vm),
        Optional.ofNullable(values.remove(VmSpec.MEMORY))
            .map(StorageOptions::bytes)
            .orElse(vm.memoryBytes()),
        vm.cpus(),
        Optional.of(files.of(boot)),
        Optional.empty(),
        Optional.empty(),
        diskBytes.apply(boot),
        fileSystem.addedTo(storage.target(pair)),
        Optional.ofNullable(hypervisor).map(CreateVmCommand::hypervisor),
        bridge(vm.networks().isEmpty() ? "" : vm.networks().getFirst().name()),
        Optional.empty(),
        cloudInit.settings(false),
        !noSshSetup,
        !noStart,
        values);
  }

  /** The leader adds the devices in the order of their names, so 02 must come before 10. */
  private static String number(int index, List<?> devices) {
    String digits = String.valueOf(index + 1);
    return "0".repeat(String.valueOf(devices.size()).length() - digits.length()) + digits;
  }

  /** Separate networks are joined on one bridge only on request. */
  private void addNetworks(OvaVm vm, Map<String, String> values) {
    List<String> names = vm.networks().stream().map(OvaVm.OvaNetwork::name).distinct().toList();
    String advice =
        "add "
            + String.join(
                " ", names.stream().map(network -> "--bridge '" + network + "=BRIDGE'").toList());
    for (String option : bridges) {
      if (option.contains("=") && !names.contains(option.substring(0, option.lastIndexOf('=')))) {
        throw StorageOptions.usage(
            "--bridge " + option + " names a network that the file does not have",
            names.isEmpty() ? "use --bridge BRIDGE" : advice);
      }
    }
    for (int i = 0; i < vm.networks().size(); i++) {
      OvaVm.OvaNetwork network = vm.networks().get(i);
      String prefix =
          "networks." + InlineVms.NETWORK + (i == 0 ? "" : number(i, vm.networks())) + ".";
      if (vm.networks().size() > 1) {
        values.put(
            prefix + "bridge",
            bridge(network.name())
                .orElseThrow(() ->
                    StorageOptions.usage(
                        "the VM has several network interfaces, and each needs a bridge", advice)));
      }
      network.mac().filter(_ -> !newMacs).ifPresent(mac -> values.put(prefix + "mac", mac));
    }
  }

  private Optional<String> bridge(String network) {
    return bridges.stream()
        .filter(option -> option.startsWith(network + "="))
        .map(option -> option.substring(option.lastIndexOf('=') + 1))
        .findFirst()
        .or(() -> bridges.stream().filter(option -> !option.contains("=")).findFirst());
  }

  private static ResourceId defaultName(OvaVm vm) {
    String plain =
        Normalizer.normalize(vm.name(), Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    if (!plain.matches("[a-z].{0,34}")) {
      throw StorageOptions.usage(
          "'" + vm.name() + "' cannot be used as the name of a VM", "add --name NAME");
    }
    return new ResourceId(plain);
  }
}
