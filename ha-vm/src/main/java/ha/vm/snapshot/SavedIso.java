package ha.vm.snapshot;

import ha.model.ledger.ClusterRecord;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSpec;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Empties the CD drive of a restored VM if its ISO is gone, because Xen could not start the VM. */
public record SavedIso(ClusterRecord record, List<String> warnings) {
  /** {@code missingOnHosts} is false if the nodes were not asked for the file. */
  public VmSpec removedIfMissing(VmSpec saved, boolean missingOnHosts) {
    if (saved.iso().filter(path -> missingOnHosts || hasLeftLibrary(path)).isEmpty()) {
      return saved;
    }
    SortedMap<String, String> values = new TreeMap<>(saved.values());
    warnings.add("The ISO " + values.remove(VmSpec.ISO) + " is missing, so the CD drive is empty.");
    return new VmSpec(saved.disks(), saved.networks(), saved.cloudInit(), values);
  }

  private boolean hasLeftLibrary(String path) {
    return path.startsWith(LibraryImage.DIRECTORY + "/")
        && record.images().stream()
            .noneMatch(
                image -> !image.removed() && LibraryImage.resolve(image.name()).equals(path));
  }
}
