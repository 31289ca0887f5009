package ha.vm.snapshot;

import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The disks that a rollback or a restore in place overwrites. This list decides both the writes and
 * the warnings (safety rule S14).
 *
 * @param numbers as in {@link ManagedVolume#disk}
 */
public record RestoredDisks(List<Integer> numbers) {
  public RestoredDisks {
    numbers = List.copyOf(numbers);
  }

  /** A snapshot or backup also has the disks that were detached, but the VM did not use them. */
  public static RestoredDisks of(Stream<Integer> saved, Optional<VmRecord> vm) {
    List<Integer> detached = detached(vm);
    return new RestoredDisks(saved.filter(number -> !detached.contains(number)).toList());
  }

  public static List<Integer> detached(Optional<VmRecord> vm) {
    return vm.stream()
        .flatMap(one -> one.stored().stream())
        .filter(VmDevice::detached)
        .flatMap(disk -> disk.volumeNumber().stream())
        .toList();
  }

  public boolean includes(VmDevice disk) {
    return disk.volumeNumber().filter(numbers::contains).isPresent();
  }

  /** Names the attached disks that are kept, and the detached disks that are overwritten. */
  List<String> warnings(ManagedVolume volume, VmRecord before, VmRecord after) {
    String unfinished =
        volume
            .halfWritten()
            .map(" The unfinished '%s' may have overwritten a part of it."::formatted)
            .orElse("");
    List<String> warnings = new ArrayList<>();
    for (VmDevice disk : before.stored()) {
      if (includes(disk) && disk.detached()) {
        warnings.add("The detached disk '%s' is overwritten too.".formatted(disk.name()));
      } else if (!includes(disk) && (!disk.detached() || volume.halfWritten().isPresent())) {
        boolean attached = !disk.detached() && after.devices().contains(disk);
        warnings.add(
            "The disk '%s' was not attached then. It %s, and keeps its data.%s"
                .formatted(disk.name(), attached ? "stays attached" : "is detached", unfinished));
      }
    }
    return warnings;
  }
}
