package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.host.lvm.LvmDriver;
import ha.model.system.OptionalFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Activates the logical volumes of a managed replica. The host's boot may not have done that,
 * because guides for other cluster managers exclude the cluster's volume group in {@code lvm.conf}.
 */
record BackingVolumes(AgentCall call, Path system) {
  private static final Pattern DISK = Pattern.compile("\\bdisk\\s+/dev/([\\w.+-]+)/([\\w.+-]+);");

  /** A failure is left to DRBD, which reports the missing disk. */
  void activate(String resource) throws InterruptedException {
    String file =
        OptionalFiles.anyText(system.resolve(ManagedDrbdFile.path(resource).substring(1)))
            .filter(ManagedDrbdFile::isManaged)
            .orElse("");
    Matcher own =
        Pattern.compile(
                "(?s)\\bon\\s+"
                    + Pattern.quote(call.node().value())
                    + "\\s*\\{(.*?)(\\bon\\s+\\S+\\s*\\{|\\z)")
            .matcher(file);
    Matcher disk = DISK.matcher(own.find() ? own.group(1) : "");
    while (disk.find()) {
      if (Files.notExists(system.resolve("dev").resolve(disk.group(1)).resolve(disk.group(2)))) {
        new ToolRun(call).change(LvmDriver.activateExcluded(disk.group(1), disk.group(2)));
      }
    }
  }
}
