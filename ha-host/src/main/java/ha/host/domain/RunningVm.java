package ha.host.domain;

import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A running guest, as its hypervisor reports it.
 *
 * @param settings those at its start; empty if it was not started from a record
 * @param devices the {@link VmDevice#source source} of each disk and network, by its address
 */
public record RunningVm(SortedMap<String, String> settings, SortedMap<String, String> devices) {
  public RunningVm {
    settings = FixedMap.copyOf(settings);
    devices = FixedMap.copyOf(devices);
  }

  /** The node attribute in which the VM's node publishes {@link #text}. */
  public static String attribute(ResourceId vm) {
    return "vm-running-" + vm;
  }

  public String text() {
    return Json.text(this);
  }

  public static Optional<RunningVm> parse(String text) {
    try {
      return Optional.of(Json.read(text, RunningVm.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The disk or bridge that the guest has at the device's address. */
  public Optional<String> source(VmDevice device) {
    return Optional.ofNullable(devices.get(device.address()));
  }

  /** True if the device is attached or detached as recorded. */
  public boolean matches(VmDevice device) {
    return source(device).equals(wanted(device));
  }

  public List<PendingChange> pending(VmRecord vm) {
    StartSettings configured = StartSettings.of(vm.spec());
    StartSettings started = started(vm);
    List<PendingChange> changes = new ArrayList<>();
    for (String key : StartSettings.keys(vm.spec().disks())) {
      changes.add(
          key.equals(VmSpec.ISO)
              ? new PendingChange(key, cd(vm), vm.spec().iso())
              : new PendingChange(key, started.get(key), configured.get(key)));
    }
    for (VmDevice device : vm.devices()) {
      if (device.type().isPluggable()) {
        String section = device.type() == DeviceType.DISK ? "disks." : "networks.";
        changes.add(new PendingChange(section + device.name(), source(device), wanted(device)));
      }
    }
    return changes.stream()
        .filter(change -> !change.running().equals(change.configured()))
        .toList();
  }

  /** A disk that {@code raw} has put at the address of an absent drive does not count. */
  public boolean hasCdDrive(VmRecord vm) {
    CdDrive drive = new CdDrive(vm);
    return devices.containsKey(drive.address())
        && (drive.exists() || started(vm).get(VmSpec.ISO).isPresent());
  }

  /** The path of the ISO in the guest's drive. */
  public Optional<String> cd(VmRecord vm) {
    return Optional.ofNullable(devices.get(new CdDrive(vm).address()))
        .filter(path -> !path.isEmpty() && hasCdDrive(vm));
  }

  private StartSettings started(VmRecord vm) {
    return vm.convertedFrom()
        .filter(_ -> settings.isEmpty())
        .map(StartSettings::of)
        .orElse(new StartSettings(settings));
  }

  private static Optional<String> wanted(VmDevice device) {
    return device.detached() ? Optional.empty() : Optional.of(device.source());
  }
}
