package ha.vm.query;

import ha.agents.guest.ConfiguredVm;
import ha.agents.vm.VmDefinition;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmMessages.DiskDetails;
import ha.api.job.VmMessages.NetworkDetails;
import ha.api.job.VmMessages.SettingDetails;
import ha.api.job.VmMessages.VmDetails;
import ha.host.domain.PendingChange;
import ha.host.domain.RunningVm;
import ha.model.definition.Definitions;
import ha.model.key.Key;
import ha.model.key.Kind;
import ha.model.vm.VlanNetwork;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes the hardware of a VM. It reads the definitions that are files.
 *
 * @param definitions with the typed VMs resolved
 * @param guest absent if the VM is not running, or if its node has not reported it
 */
record VmDetailsBuilder(
    ConfiguredVm vm, Definitions definitions, ManagedVolumeList state, Optional<RunningVm> guest) {

  VmDetails build() {
    Optional<VmSpec> spec = Optional.ofNullable(definitions.vms().get(vm.name()));
    Optional<VmRecord> record =
        state.vms().stream()
            .filter(one -> spec.isPresent() && one.name().equals(vm.name()))
            .findFirst();
    Optional<VmDefinition> definition = vm.definition();
    List<ManagedVolume> volumes = vm.volumes(ConfiguredVm.ownership(definitions, state.volumes()));
    return new VmDetails(
        spec.isPresent(),
        spec.equals(record.map(VmRecord::spec)),
        vm.file(),
        definition.map(VmDefinition::memoryBytes).filter(bytes -> bytes > 0),
        definition.map(VmDefinition::cpus),
        record.map(typed -> disks(typed, volumes)).orElseGet(() -> unnamedDisks(volumes)),
        record.map(VmDetailsBuilder::networks).orElseGet(() -> unnamedNetworks(definition)),
        volumes.stream().map(ManagedVolume::name).toList(),
        spec.map(VmDetailsBuilder::settings).orElse(List.of()),
        record.flatMap(typed -> guest.map(running -> running.pending(typed))).stream()
            .flatMap(List::stream)
            .map(PendingChange::text)
            .toList());
  }

  private static List<DiskDetails> disks(VmRecord record, List<ManagedVolume> volumes) {
    return record.disks().stream()
        .map(disk ->
            new DiskDetails(
                Optional.of(disk.name()),
                Optional.of(disk.address()),
                disk.source(),
                bytes(disk.source(), volumes),
                disk.detached()))
        .toList();
  }

  private List<DiskDetails> unnamedDisks(List<ManagedVolume> volumes) {
    return vm.disks().stream()
        .map(path ->
            new DiskDetails(Optional.empty(), Optional.empty(), path, bytes(path, volumes), false))
        .toList();
  }

  private static Optional<Long> bytes(String path, List<ManagedVolume> volumes) {
    return volumes.stream()
        .flatMap(volume -> volume.diskAt(path).stream())
        .findFirst()
        .map(ManagedVolume::bytes);
  }

  private static List<NetworkDetails> networks(VmRecord record) {
    return record.attached(DeviceType.NETWORK).stream()
        .map(nic -> {
          Optional<VlanNetwork> vlan = record.spec().vlan(nic.name());
          // The source of a tagged interface is the VLAN's own bridge, which no setting names.
          String bridge = vlan.isPresent() ? record.spec().bridge(nic.name()) : nic.source();
          return new NetworkDetails(
              Optional.of(nic.name()),
              nic.address(),
              Optional.of(bridge),
              vlan.map(VlanNetwork::tag));
        })
        .toList();
  }

  private static List<NetworkDetails> unnamedNetworks(Optional<VmDefinition> definition) {
    return definition.map(VmDefinition::macAddresses).orElse(List.of()).stream()
        .map(mac -> new NetworkDetails(Optional.empty(), mac, Optional.empty(), Optional.empty()))
        .toList();
  }

  /** A viewer gets this answer, and the key {@code raw} can contain secrets. */
  private static List<SettingDetails> settings(VmSpec spec) {
    Stream<String> general =
        Stream.of(VmKeyGroup.SETTINGS, VmKeyGroup.SNAPSHOTS, VmKeyGroup.NOTES)
            .flatMap(group -> group.keys().byName().keySet().stream())
            .filter(name -> !name.equals(VmSpec.RAW));
    Stream<String> network =
        Stream.of("cloud-init.address", "cloud-init.gateway").filter(_ -> spec.cloudInit());
    return Stream.concat(general, network).map(path -> setting(spec, path)).toList();
  }

  private static SettingDetails setting(VmSpec spec, String path) {
    Key key = VmKeyGroup.key(path).orElseThrow();
    return new SettingDetails(
        path,
        Optional.ofNullable(spec.values().get(path)).map(text -> text.replace('\n', ' ')),
        key.standard(),
        choices(key),
        key.meaning());
  }

  private static List<String> choices(Key key) {
    if (key.kind() instanceof Kind.Word(List<String> words)) {
      return words;
    }
    return key.kind() instanceof Kind.Flag ? List.of("true", "false") : List.of();
  }
}
