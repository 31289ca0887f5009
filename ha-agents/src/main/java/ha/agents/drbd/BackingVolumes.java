package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.host.drbd.DrbdDump;
import ha.host.lvm.LvmDriver;
import ha.model.system.OptionalFiles;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Activates the logical volumes of a managed replica. The host's boot may not have done that,
 * because guides for other cluster managers exclude the cluster's volume group in {@code lvm.conf}.
 */
record BackingVolumes(AgentCall call, Path system) {
  /** A failure is left to DRBD, which reports the missing disk. */
  void activate(String resource) throws InterruptedException {
    String file =
        OptionalFiles.anyText(system.resolve(ManagedDrbdFile.path(resource).substring(1)))
            .filter(ManagedDrbdFile::isManaged)
            .orElse("");
    for (DrbdDump.LocalDevice device : new DrbdDump(file).devices(resource, call.node().value())) {
      Path disk = Path.of(device.backing());
      if (disk.getNameCount() == 3 && Files.notExists(system.resolve(disk.subpath(0, 3)))) {
        new ToolRun(call)
            .change(
                LvmDriver.activateExcluded(disk.getName(1).toString(), disk.getName(2).toString()));
      }
    }
  }
}
