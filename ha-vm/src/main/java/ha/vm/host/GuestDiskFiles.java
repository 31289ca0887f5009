package ha.vm.host;

import ha.host.domain.ReplacedFiles;
import ha.model.vm.VmRecord;
import ha.storage.host.StorageTools;
import ha.storage.host.WaitClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Checks that a guest on this node still writes to the files at the paths of its disks. */
public record GuestDiskFiles(StorageTools tools, VmRecord vm) {
  /** A guest that starts or stops has not opened its files for a moment. */
  public static final Duration CONFIRMATION = Duration.ofSeconds(20);

  /** Empty if the VM does not run here. */
  public List<String> replaced() throws IOException, InterruptedException {
    if (replacedNow().isEmpty()) {
      return List.of();
    }
    WaitClock.current().sleep(CONFIRMATION);
    return replacedNow();
  }

  /** The result needs a second check after {@link #CONFIRMATION}. */
  public List<String> replacedNow() throws IOException, InterruptedException {
    ReplacedFiles files =
        new VmHotplug(tools, vm)
            .running()
            .map(guest -> ReplacedFiles.of(vm, guest))
            .orElse(new ReplacedFiles(List.of()));
    return files.paths().isEmpty() ? List.of() : files.parse(tools.query(files.command()));
  }
}
