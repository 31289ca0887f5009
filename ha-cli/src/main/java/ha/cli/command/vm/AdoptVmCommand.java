package ha.cli.command.vm;

import ha.agents.guest.ConfiguredVm;
import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.vm.VmDefinition;
import ha.agents.vm.VmParameters;
import ha.agents.xen.XenDefinition;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest.AdoptVm;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.vm.DiskResources.DiskResource;
import ha.host.domain.TypedVms;
import ha.host.libvirt.LibvirtDriver;
import ha.host.xen.XenDriver;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.ownership.VolumeOwnership;
import ha.model.system.TextFile;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm adopt}. */
@Command(
    name = "adopt",
    description = {
      "Put a VM that is running on this node under the control of the cluster, without a restart.",
      "Its disks must be on DRBD or on shared storage."
    })
final class AdoptVmCommand implements Callable<Integer> {

  private final Context context;
  private final LocalTools tools;

  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();

  @Parameters(paramLabel = "NAME", description = "Name of the libvirt or Xen domain.")
  private ResourceId name = VmCommands.NONE;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "For Xen: the file from which the VM was started (default: /etc/xen/NAME.cfg).")
  private @Nullable Path config;

  AdoptVmCommand(Context context) {
    this.context = context;
    this.tools = new LocalTools(context);
  }

  @Override
  public Integer call() {
    Optional<String> xenDomain = tools.query(XenDriver.XL.json(name.value()));
    boolean xen = xenDomain.isPresent();
    VmDefinition vm = xenDomain.map(this::xenDefinition).orElseGet(this::libvirtDefinition);
    List<String> problems = vm.problems(name.value());
    if (!problems.isEmpty()) {
      throw unsupported(String.join("; ", problems), "change the VM, and repeat the command");
    }
    if (vm.hasPassword()) {
      throw unsupported(
          "its screen has a password, which every operator could read in the configuration",
          "keep the definition in a file, and add the VM with hactl resource add");
    }
    List<ManagedVolume> volumes = new Session(context).ask(Endpoints.MANAGED_VOLUMES).volumes();
    List<DiskResource> storage = storage(vm, volumes);
    Map<String, Object> resource = resource(xen, storage);
    Optional<String> hosts =
        volumes.stream()
            .filter(volume ->
                storage.stream().limit(1).map(DiskResource::id).anyMatch(volume.name()::equals))
            .map(ManagedVolume::migrationHosts)
            .findFirst();
    if (!context.json()) {
      context.print(
          context
              .page()
              .remark(
                  "The preview lists a start of "
                      + name
                      + ". The cluster skips that start when it finds the running VM."));
    }
    Revision current = new Session(context).revision(Optional.empty());
    String yaml =
        new ResourceEditor(context, options, preview)
            .edited(
                current,
                edits -> {
                  edits.addAsBlock(name.value(), resource);
                  if (hosts.isPresent()) {
                    edits.setParameter(name.value(), VmParameters.HOSTS, hosts.get());
                  }
                  edits.setParameter(name.value(), VmParameters.DEFINITION, vm.text());
                  return true;
                });
    return submit(current, yaml, xen);
  }

  private int submit(Revision current, String yaml, boolean xen) {
    Session session = new Session(context);
    AdoptVm request = new AdoptVm(name, session.here(), current.number(), yaml);
    VmJobClient jobs = new VmJobClient(context, options, preview);
    ClusterStatus status = session.status();
    boolean paused =
        status.maintenance()
            || status.node(request.node()).filter(NodeStatus::maintenance).isPresent();
    Optional<JobAnswer> planned = paused ? Optional.empty() : jobs.planned(request);
    int code =
        planned.isEmpty()
            ? new VmStepsWithoutJob(context, options, preview, name).adopt(current, yaml, xen)
            : new ResourceEditor(context, options, preview)
                .review(yaml, name, planned, true, () -> jobs.run(request, planned.get()));
    if (xen && !preview.dryRun()) {
      context.err().println("If /etc/xen/auto has an entry for " + name + ", delete that entry.");
    }
    return code;
  }

  private static Map<String, Object> resource(boolean xen, List<DiskResource> storage) {
    Map<String, Object> resource = new LinkedHashMap<>();
    resource.put("agent", xen ? HypervisorType.XEN_AGENT : HypervisorType.LIBVIRT_AGENT);
    if (!storage.isEmpty()) {
      resource.put(
          "depends-on", storage.stream().map(disk -> disk.id().value()).distinct().toList());
    }
    // Otherwise, the cluster could move the VM to a node with fewer resources immediately.
    resource.put("stickiness", "1000");
    if (storage.stream().allMatch(DiskResource::migratable)) {
      resource.put("live-migration", "true");
      resource.put("operations", Map.of("migrate_to", Map.of("on-fail", "stay")));
    }
    return resource;
  }

  private List<DiskResource> storage(VmDefinition vm, List<ManagedVolume> volumes) {
    Session session = new Session(context);
    Definitions definitions =
        new TypedVms(session.ask(Endpoints.MANAGED_VOLUMES).vms(), volumes)
            .resolve(session.definitions());
    requireUnusedVolumes(vm, ConfiguredVm.ownership(definitions, volumes));
    DiskResources resources = new DiskResources(definitions, volumes);
    if (vm.writableDisks().isEmpty()) {
      throw unsupported("no writable disk was found", "add the VM with hactl resource add");
    }
    // The preview refuses a disk that is neither replicated nor shared.
    return vm.writablePaths(Path.of("/")).stream()
        .flatMap(disk -> resources.of(disk).stream())
        .toList();
  }

  private void requireUnusedVolumes(VmDefinition vm, VolumeOwnership ownership) {
    for (String disk : vm.writableDisks()) {
      List<ResourceId> others =
          ownership.volumeAt(DiskResources.real(disk).toString()).stream()
              .flatMap(volume -> ownership.usersOf(volume).stream())
              .filter(user -> !user.equals(name))
              .toList();
      if (!others.isEmpty()) {
        throw unsupported(
            "its disk " + disk + " is also used by " + Phrases.all(others),
            "remove the other resource first; to share the disk, add the VM with hactl resource"
                + " add");
      }
    }
  }

  /** With another UUID, the cluster would not recognize the VM, and would start a second copy. */
  private VmDefinition xenDefinition(String running) {
    Path file = config != null ? config : Path.of("/etc/xen/" + name + ".cfg");
    try {
      XenDefinition definition = new XenDefinition(TextFile.readAny(file).strip() + "\n");
      Optional<String> difference = definition.difference(running);
      if (difference.isPresent()) {
        throw unsupported(
            difference.get(), "correct " + file + ", or restart the VM from that file");
      }
      return definition;
    } catch (IOException e) {
      throw unsupported(file + " cannot be read", "name the VM's configuration with --config");
    }
  }

  /** The XML of the running domain has its real disks, machine type and CPU model. */
  private VmDefinition libvirtDefinition() {
    boolean running =
        tools.query(LibvirtDriver.SYSTEM.activeNames()).orElse(List.of()).contains(name.value());
    return tools
        .query(LibvirtDriver.SYSTEM.portableXml(name.value()))
        .filter(_ -> running)
        .map(xml -> new LibvirtDefinition(xml.strip() + "\n"))
        .orElseThrow(() ->
            new CommandFailure(
                VolumeError.NO_SUCH_VM,
                "neither libvirt nor Xen has a running VM named '" + name + "' on this node",
                Fix.advice("run the command as root on the node that runs the VM")));
  }

  private CommandFailure unsupported(String reason, String advice) {
    return new CommandFailure(
        VolumeError.VM_UNSUPPORTED, "cannot adopt " + name + ": " + reason, Fix.advice(advice));
  }
}
