package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.OvaMessages.OvaInterface;
import ha.api.OvaMessages.OvaOptions;
import ha.api.OvaMessages.OvaSummary;
import ha.api.OvaMessages.PlannedOva;
import ha.api.Refusal;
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
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.vm.DiskImage;
import ha.model.vm.VmSpec;
import ha.setup.preflight.VmReadiness;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import ha.vm.OvaFiles;
import ha.vm.OvaImport;
import ha.vm.OvaVm;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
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
    OvaFiles files =
        new OvaFiles(file, session.here(), file.toAbsolutePath().normalize().resolveSibling(""));
    try {
      return run(files);
    } finally {
      files.unpacked().forEach(unpacked -> deleteUnused(unpacked, session));
    }
  }

  private void deleteUnused(Path unpacked, Session session) {
    boolean inUse =
        session
            .attempt(Endpoints.JOBS)
            .done()
            .map(all -> OvaFiles.isInUse(unpacked, all.jobs()))
            .orElse(true);
    if (inUse || !unpacked.toFile().delete()) {
      report(page -> page.add(Line.WARNING, "Delete " + unpacked + " when the job has ended."));
    }
  }

  private int run(OvaFiles files) throws InterruptedException {
    JobStarter starter = new JobStarter(context, options);
    PlannedOva planned;
    try (FileChannel channel = FileChannel.open(file)) {
      OvaArchive archive = OvaArchive.open(channel);
      OvaVm vm = OvaVm.in(archive);
      files.unpack(archive, vm, text -> report(page -> page.add(text)));
      // A refusal should not have to wait for the checksums.
      planned = checkedPlan(new OvaImport(vm, files, VmReadiness.isXenHost()), starter);
      boolean verified = archive.verify();
      report(page ->
          page.add(
              verified
                  ? "The checksums of the manifest are correct."
                  : "The file has no checksums to verify."));
    } catch (Refusal e) {
      throw new CommandFailure(e.error());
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
    return starter.run(planned.request());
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

  private PlannedOva checkedPlan(OvaImport ova, JobStarter starter) throws Refusal {
    OvaSummary vm = ova.summary();
    OvaOptions chosen = chosen(ova.vm(), vm);
    VolumeRequest probe = ova.probe(chosen);
    PlannedOva planned = ova.plan(chosen, starter.send(probe, true));
    if (!planned.request().equals(probe)) {
      starter.send(planned.request(), true);
    }
    report(page -> {
      page.add(file + " describes " + vm.description() + ".");
      planned.warnings().forEach(warning -> page.add(Line.WARNING, warning));
      if (!vm.unused().isEmpty()) {
        page.heading("Not used");
        vm.unused().forEach(part -> page.add(Line.of("  - "), part));
        page.gap();
      }
    });
    return planned;
  }

  private OvaOptions chosen(OvaVm original, OvaSummary vm) {
    SortedMap<String, String> values = bridgeSettings(original, vm.interfaces());
    values.putAll(SetVmCommand.parse(settings));
    return new OvaOptions(
        Optional.ofNullable(name)
            .or(vm::name)
            .orElseThrow(() ->
                StorageOptions.usage(
                    "'" + original.name() + "' cannot be used as the name of a VM",
                    "add --name NAME")),
        Optional.ofNullable(values.remove(VmSpec.MEMORY)).map(StorageOptions::bytes),
        fileSystem.addedTo(storage.target(pair)),
        Optional.ofNullable(hypervisor).map(CreateVmCommand::hypervisor),
        bridge(vm.interfaces().getFirst().network()),
        newMacs,
        cloudInit.settings(false),
        !noSshSetup,
        !noStart,
        values);
  }

  private SortedMap<String, String> bridgeSettings(OvaVm vm, List<OvaInterface> interfaces) {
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
    SortedMap<String, String> values = new TreeMap<>();
    if (interfaces.size() > 1) {
      for (OvaInterface nic : interfaces) {
        values.put(
            "networks." + nic.name() + ".bridge",
            bridge(nic.network())
                .orElseThrow(() ->
                    StorageOptions.usage(
                        "the VM has several network interfaces, and each needs a bridge", advice)));
      }
    }
    return values;
  }

  private Optional<String> bridge(String network) {
    return bridges.stream()
        .filter(option -> option.startsWith(network + "="))
        .map(option -> option.substring(option.lastIndexOf('=') + 1))
        .findFirst()
        .or(() -> bridges.stream().filter(option -> !option.contains("=")).findFirst());
  }
}
