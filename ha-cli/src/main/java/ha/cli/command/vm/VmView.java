package ha.cli.command.vm;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.agents.vm.VmDefinition;
import ha.api.BackupHealth;
import ha.api.ResourceStatus;
import ha.api.VmVerdict;
import ha.cli.Session;
import ha.cli.status.BackupAges;
import ha.cli.status.MigrationText;
import ha.cli.status.ProtectionView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Tone;
import ha.host.domain.PendingChange;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.MigrationProgress;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Shows VMs. */
final class VmView {
  private VmView() {}

  /** One VM, also as JSON. The sizes are absent if its definition cannot be read on this node. */
  record VmSummary(
      ResourceId name,
      String agent,
      ResourceStatus.State state,
      Optional<NodeName> node,
      Optional<NodeName> migratingTo,
      Optional<MigrationProgress> progress,
      Optional<Long> memoryBytes,
      Optional<Integer> cpus,
      List<VmDisk> disks,
      List<String> macAddresses,
      Optional<String> file,
      Optional<ResourceStatus.Caveat> caveat,
      List<VmDevice> devices,
      List<PendingChange> pending,
      boolean applied,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<BackupHealth> backup,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> description,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<VmVerdict> protection) {

    static VmSummary of(ClusterVm vm, Session session) {
      Optional<VmDefinition> definition = vm.config().definition();
      return new VmSummary(
          vm.name(),
          vm.config().resource().agent().toString(),
          vm.state(),
          vm.node(),
          vm.migration().flatMap(ResourceStatus.InFlight::target),
          vm.migration().flatMap(ResourceStatus.InFlight::progress),
          definition.map(VmDefinition::memoryBytes).filter(bytes -> bytes > 0),
          definition.map(VmDefinition::cpus),
          vm.config().disks().stream().map(path -> VmDisk.of(path, vm.volumes())).toList(),
          definition.map(VmDefinition::macAddresses).orElse(List.of()),
          vm.config().file(),
          vm.status().stream()
              .flatMap(status -> status.instances().stream())
              .flatMap(instance -> instance.caveat().stream())
              .findFirst(),
          vm.record().map(VmRecord::devices).orElse(List.of()),
          vm.pending(session),
          vm.spec().equals(vm.record().map(VmRecord::spec)),
          vm.backup(),
          vm.spec().flatMap(spec -> spec.value(VmSpec.DESCRIPTION)),
          vm.verdict());
    }

    /** The disks of a typed VM share one volume, so only their own names distinguish them. */
    private String label(VmDisk disk) {
      return device(disk)
          .filter(_ -> disks.size() > 1)
          .map(device -> device.name() + disk.size())
          .orElseGet(disk::text);
    }

    private Optional<VmDevice> device(VmDisk disk) {
      return devices.stream().filter(device -> device.source().equals(disk.path())).findFirst();
    }

    private Line changes() {
      if (!applied) {
        return Line.of(
            Tone.WARNING, devices.isEmpty() ? " (not created)" : " (changes not applied)");
      }
      return pending.isEmpty() ? Line.EMPTY : Line.of(Tone.WARNING, " (changes pending)");
    }

    private Line stateLine() {
      if (caveat.isPresent()) {
        return switch (caveat.get()) {
          case FROZEN -> Line.of(Tone.BAD, "frozen");
          case NOT_MONITORED -> Line.of(Tone.WARNING, "last seen running");
        };
      }
      if (migratingTo.isPresent()) {
        return Line.of(
            Tone.WARNING,
            "migrating to "
                + migratingTo.get()
                + progress.map(p -> " (" + MigrationText.of(p) + ")").orElse(""));
      }
      return switch (state) {
        case STARTED, UNPROMOTED, PROMOTED -> Line.of(Tone.GOOD, "running");
        case STOPPED -> Line.of("stopped");
        case FAILED -> Line.of(Tone.BAD, "failed");
        case UNKNOWN -> Line.of(Tone.WARNING, "unknown");
      };
    }
  }

  /** A writable disk. The volume and the size are known for a volume that the cluster created. */
  record VmDisk(String path, Optional<ResourceId> volume, Optional<Long> bytes) {
    static VmDisk of(String path, List<ManagedVolume> volumes) {
      Optional<ManagedVolume> own =
          volumes.stream().filter(volume -> volume.isAt(path)).findFirst();
      Optional<ManagedVolume> disk =
          own.flatMap(volume ->
                  volume.disks().stream().filter(one -> one.device().equals(path)).findFirst())
              .or(() -> own);
      return new VmDisk(path, own.map(ManagedVolume::name), disk.map(ManagedVolume::bytes));
    }

    private String text() {
      return volume.map(ResourceId::value).orElse(path) + size();
    }

    private String size() {
      return bytes.map(size -> " (" + Sizes.rounded(size) + ")").orElse("");
    }
  }

  static void list(Page page, List<VmSummary> vms, BackupAges ages) {
    if (vms.isEmpty()) {
      page.remark("There are no VMs. To create one, run: hactl vm create NAME --image FILE");
      return;
    }
    boolean backups = vms.stream().anyMatch(vm -> vm.backup().isPresent());
    Table table =
        backups
            ? new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1, 1, 3, 2, 0)
                .row(
                    titles(
                        "vm",
                        "state",
                        "node",
                        "memory",
                        "CPUs",
                        "last backup",
                        "restore test",
                        "disks"))
            : new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1, 1, 0)
                .row(titles("vm", "state", "node", "memory", "CPUs", "disks"));
    for (VmSummary vm : vms) {
      List<Line> cells =
          new ArrayList<>(
              List.of(
                  Line.of(Tone.STRONG, vm.name().value()),
                  vm.stateLine().plus(vm.changes()),
                  Line.of(vm.node().map(NodeName::value).orElse("-")),
                  Line.of(vm.memoryBytes().map(Sizes::rounded).orElse("-")),
                  Line.of(vm.cpus().map(String::valueOf).orElse("-"))));
      if (backups) {
        cells.add(vm.backup().map(ages::backup).orElse(Line.of("not backed up")));
        cells.add(vm.backup().map(ages::test).orElse(Line.of("-")));
      }
      cells.add(Line.of(Phrases.list(vm.disks().stream().map(vm::label).toList())));
      table.row(cells.toArray(Line[]::new));
    }
    table.onto(page, 0);
  }

  private static Line[] titles(String... titles) {
    return Stream.of(titles).map(title -> Line.of(Tone.FAINT, title)).toArray(Line[]::new);
  }

  static void show(Page page, VmSummary vm, BackupAges ages) {
    page.add(
        Line.of(Tone.STRONG, vm.name().value())
            .plus(": ")
            .plus(vm.stateLine())
            .plus(
                vm.node()
                    .map(node -> (vm.migratingTo().isEmpty() ? " on " : " from ") + node)
                    .orElse(""))
            .plus(vm.changes()));
    Table table = new Table(Table.KEEP, 0);
    BiConsumer<String, String> row =
        (title, value) -> table.row(Line.of(Tone.FAINT, title), Line.of(value));
    vm.description().ifPresent(text -> row.accept("description", text));
    row.accept("agent", vm.agent());
    vm.memoryBytes().ifPresent(bytes -> row.accept("memory", Sizes.rounded(bytes)));
    vm.cpus().ifPresent(cpus -> row.accept("CPUs", cpus.toString()));
    vm.disks()
        .forEach(disk ->
            row.accept(
                "disk"
                    + vm.device(disk)
                        .map(device -> " " + device.name() + " (" + device.address() + ")")
                        .orElse(""),
                disk.text() + disk.volume().map(_ -> ", " + disk.path()).orElse("")));
    for (VmDevice device : vm.devices()) {
      if (device.type() == DeviceType.DISK && device.detached()) {
        row.accept("disk " + device.name(), "detached, " + device.source());
      } else if (!device.detached()) {
        FirmwareVolume.of(device)
            .ifPresent(state -> row.accept("firmware", state.text() + " on " + device.source()));
      }
    }
    for (String address : vm.macAddresses()) {
      row.accept(
          "MAC address",
          address
              + vm.devices().stream()
                  .filter(device -> device.address().equals(address))
                  .map(device -> " (network " + device.name() + " on " + device.source() + ")")
                  .findFirst()
                  .orElse(""));
    }
    row.accept("definition", vm.file().orElse("in the cluster configuration"));
    vm.backup()
        .ifPresent(backup ->
            table
                .row(Line.of(Tone.FAINT, "last backup"), ages.backup(backup))
                .row(Line.of(Tone.FAINT, "restore test"), ages.test(backup)));
    table.onto(page, 2);
    new ProtectionView(vm.protection().stream().toList(), ages.now()).answersOnto(page);
    if (!vm.pending().isEmpty()) {
      page.heading("Pending until the next start");
      vm.pending().forEach(change -> page.add(Line.of("  "), change.text()));
      page.remark("To apply these changes now, run: hactl restart " + vm.name());
    }
  }
}
