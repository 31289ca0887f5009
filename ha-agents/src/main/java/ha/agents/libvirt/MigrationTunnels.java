package ha.agents.libvirt;

import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the SSH clients with which the local libvirt daemon reaches a migration's target. */
record MigrationTunnels(Path proc, String host) {
  private static final Set<String> DAEMONS = Set.of("libvirtd", "virtqemud");

  /** Their process IDs; none if the processes cannot be listed. */
  Set<Long> find() {
    List<ProcessView> all;
    try {
      all = new ProcFs(proc).alive();
    } catch (IOException e) {
      return Set.of();
    }
    Set<Long> daemons =
        all.stream()
            .filter(process -> DAEMONS.contains(process.name()))
            .map(ProcessView::pid)
            .collect(Collectors.toSet());
    return all.stream()
        .filter(process -> process.name().equals("ssh") && daemons.contains(process.parent()))
        .map(ProcessView::pid)
        .filter(pid ->
            OptionalFiles.words(proc.resolve(pid + "/cmdline")).orElse(List.of()).contains(host))
        .collect(Collectors.toSet());
  }
}
