package ha.vm.snapshot;

import ha.api.Refusal;
import ha.api.VmErrors;
import ha.host.domain.TypedVms;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.model.ResourceId;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.vm.InvalidVmException;
import ha.vm.VmPlanner;
import ha.vm.job.VmEntry;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives a VM the virtual hardware that it had in a snapshot or a backup. */
record SavedHardware(JobContext context, JobDraft draft, ManagedVolume volume) {
  /** A grown disk keeps its size, and a newer one its data. Empty if nothing changes. */
  Optional<VmRecord> restore(VmRecord current, VmSpec saved) throws Refusal {
    ResourceId name = current.name();

    VmSpec usable = new SavedIso(context.record(), draft.warnings).removedIfMissing(saved, false);
    VmSpec spec =
        new VmEntry(context, name)
            .writeTo(draft, withDetachedDisks(merged(current.spec(), usable), current));
    List<VmRecord> others =
        context.record().vms().stream().filter(vm -> !vm.volumeId().equals(volume.id())).toList();
    VmPlanner planner = VmPlanner.of(name, spec, TypedVms.of(context.record()));
    try {
      var _ = planner.changes(); // Refuses a disk that no longer exists.
      return Optional.of(planner.result(volume, current.platform(), others))
          .filter(vm -> !vm.equals(current));
    } catch (InvalidVmException e) {
      throw new Refusal(
          VmErrors.invalidChange(
              name, e.getMessage() + ", or keep the current settings (--keep-settings)"));
    }
  }

  private static VmSpec merged(VmSpec current, VmSpec saved) {
    SortedMap<String, String> values = new TreeMap<>(current.values());
    values.keySet().removeIf(key -> isHardware(key) || isOfOtherDisk(key, saved));
    saved.values().entrySet().stream()
        .filter(value -> isHardware(value.getKey()))
        .forEach(value -> values.put(value.getKey(), value.getValue()));
    return new VmSpec(saved.disks(), saved.networks(), current.cloudInit(), values);
  }

  /** A disk that was detached since then has no settings any more. */
  private VmSpec withDetachedDisks(VmSpec spec, VmRecord current) {
    VmSpec sized = spec;
    for (VmDevice disk : current.devices()) {
      if (disk.type() == DeviceType.DISK && disk.detached() && spec.disks().contains(disk.name())) {
        long bytes = volume.disk(disk.volumeNumber().orElseThrow()).bytes();
        sized = sized.with("disks." + disk.name() + ".size", VmSizes.text(bytes));
      }
    }
    return sized;
  }

  private static boolean isHardware(String key) {
    return key.endsWith(".bus")
        || VmKeyGroup.of(key)
            .filter(group -> group == VmKeyGroup.SETTINGS || group == VmKeyGroup.NETWORK)
            .isPresent();
  }

  private static boolean isOfOtherDisk(String key, VmSpec saved) {
    return key.startsWith("disks.")
        && saved.disks().stream().noneMatch(disk -> key.startsWith("disks." + disk + "."));
  }
}
