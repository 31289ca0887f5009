package ha.simulation.commands;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot;
import ha.simulation.commands.Fact.FactKind;
import ha.simulation.commands.Fact.SavedDisk;
import ha.simulation.commands.Fact.SavedDisks;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the facts from the disks of both servers, the repository and the cluster state. */
final class ClusterObserver {
  private final CommandCluster cluster;
  private final ClusterRecord record;
  private final Definitions definitions;
  private final Facts facts = new Facts();
  private final Set<String> knownDevices = new HashSet<>();

  private ClusterObserver(CommandCluster cluster) {
    this.cluster = cluster;
    record = cluster.leader.record();
    definitions = cluster.leader.definitions();
  }

  static Facts observe(CommandCluster cluster, MemoryRepository repository) {
    ClusterObserver observer = new ClusterObserver(cluster);
    observer.record.volumes().forEach(observer::addVolume);
    repository.manifests().forEach((id, manifest) -> observer.addBackup(id, manifest, repository));
    observer.addSettings();
    return observer.facts;
  }

  private void addVolume(ManagedVolume volume) {
    String name = volume.name().value();
    Optional<VmRecord> vm =
        record.vms().stream().filter(one -> one.volumeId().equals(volume.id())).findFirst();
    for (int number : volume.numbers()) {
      ManagedVolume disk = volume.disk(number);
      DiskStamps content =
          read(
              volume.nodes(),
              node -> disk.on(node).map(ManagedVolume.Backing::path).orElse(disk.device()));
      deviceOf(vm, number)
          .ifPresentOrElse(
              device ->
                  facts.put(
                      name,
                      device.name(),
                      new SavedDisk(!device.detached(), disk.bytes(), content)),
              () -> facts.put(name, FactKind.LEFTOVER, "disk " + number, true));
    }
    vm.map(VmRecord::name)
        .filter(own -> definitions.vms().containsKey(own))
        .ifPresent(own -> facts.put(name, FactKind.NAME, "", own.value()));
    volume.snapshots().forEach(snapshot -> addSnapshot(volume, snapshot));
  }

  private void addSnapshot(ManagedVolume volume, VolumeSnapshot snapshot) {
    SortedMap<String, SavedDisk> disks = new TreeMap<>();
    for (VolumeSnapshot.SnapshotDisk disk : snapshot.disks()) {
      VmDevice device = deviceOf(snapshot.spec().vm(), disk.number()).orElseThrow();
      disks.put(
          device.name(),
          new SavedDisk(
              !device.detached(),
              volume.disk(disk.number()).bytes(),
              read(snapshot.spec().nodes(), node -> snapshot.device(volume, disk, node))));
    }
    facts.put(volume.name().value(), FactKind.SNAPSHOT, snapshot.name(), new SavedDisks(disks));
  }

  private void addBackup(String id, BackupManifest manifest, MemoryRepository repository) {
    SortedMap<String, SavedDisk> disks = new TreeMap<>();
    for (BackupFile file : manifest.files()) {
      int number = file.disk().orElseThrow();
      VmDevice device = deviceOf(manifest.vm(), number).orElseThrow();
      long bytes = manifest.volume().orElseThrow().disk(number).bytes();
      repository
          .content(file)
          .map(image -> new SavedDisk(!device.detached(), bytes, DiskStamps.of(image)))
          .ifPresent(disk -> disks.put(device.name(), disk));
    }
    facts.put("", FactKind.BACKUP, id, new SavedDisks(disks));
  }

  private void addSettings() {
    for (ResourceId name : definitions.backup().orElseThrow().exclude()) {
      facts
          .volumeOf(name.value())
          .ifPresentOrElse(
              volume -> facts.put(volume, FactKind.EXCLUDED, "", true),
              () -> facts.put("", FactKind.LISTED, name.value(), true));
    }
    facts.put(
        "",
        FactKind.FENCING,
        "",
        cluster.leader.yaml().lines().filter(line -> line.contains("ipmi")).toList());
    definitions.vms().keySet().stream()
        .filter(vm -> facts.volumeOf(vm.value()).isEmpty())
        .forEach(vm -> facts.put("", FactKind.LEFTOVER, "VM " + vm, true));
    String directory = "/dev/" + CommandServer.GROUP + "/";
    for (CommandServer server : cluster.servers) {
      Stream.concat(
              server.host.list(directory).stream().map(name -> directory + name),
              cluster.images.paths().stream())
          .map(path -> server.name + ":" + path)
          .filter(device -> !knownDevices.contains(device))
          .forEach(device -> facts.put("", FactKind.LEFTOVER, device, true));
    }
  }

  private static Optional<VmDevice> deviceOf(Optional<VmRecord> vm, int number) {
    return vm.stream()
        .flatMap(one -> one.stored().stream())
        .filter(device -> device.volumeNumber().equals(Optional.of(number)))
        .findFirst();
  }

  private DiskStamps read(List<NodeName> nodes, Function<NodeName, String> device) {
    Map<String, DiskStamps> copies = new TreeMap<>();
    for (NodeName node : nodes) {
      String path = device.apply(node);
      try {
        copies.put(node + ":" + path, DiskStamps.read(cluster.server(node).host, path));
      } catch (IOException e) {
        throw new BrokenRule("S14", node + " cannot read " + path + ": " + e);
      }
    }
    knownDevices.addAll(copies.keySet());
    if (copies.values().stream().distinct().count() != 1) {
      throw new BrokenRule("S15", "the copies differ or are missing: " + copies);
    }
    return copies.values().iterator().next();
  }
}
