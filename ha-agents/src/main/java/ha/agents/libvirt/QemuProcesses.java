package ha.agents.libvirt;

import ha.agents.AgentResult;
import ha.agents.Seen;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds a domain's QEMU processes without libvirt, by their command lines. */
final class QemuProcesses {
  private final Path proc;

  /**
   * By domain name. A killed process loses its command line first, while its threads may still have
   * disk writes in progress.
   */
  private final Map<String, List<ProcessView>> lastSeen = new ConcurrentHashMap<>();

  QemuProcesses(Path proc) {
    this.proc = proc;
  }

  Seen<List<ProcessView>> of(ManagedDomain domain) {
    try {
      List<ProcessView> found = new ArrayList<>();
      for (ProcessView process : new ProcFs(proc).alive()) {
        if (runs(process, domain)) {
          found.add(process);
        }
      }
      for (ProcessView earlier : lastSeen.getOrDefault(domain.name(), List.of())) {
        if (found.stream().noneMatch(now -> now.pid() == earlier.pid()) && isExiting(earlier)) {
          found.add(earlier);
        }
      }
      lastSeen.put(domain.name(), List.copyOf(found));
      return new Seen.Known<>(found);
    } catch (IOException e) {
      return new Seen.Unclear<>(new AgentResult.Unknown("cannot list the QEMU processes: " + e));
    }
  }

  private boolean runs(ProcessView process, ManagedDomain domain) {
    if (!process.name().startsWith("qemu") && !process.name().equals("kvm")) {
      return false;
    }
    List<String> words = commandLine(process);
    return domain
        .uuid()
        .map(uuid -> after("-uuid", words).equalsIgnoreCase(uuid))
        .orElseGet(() -> (after("-name", words) + ",").startsWith("guest=" + domain.name() + ","));
  }

  private List<String> commandLine(ProcessView process) {
    return OptionalFiles.words(proc.resolve(process.pid() + "/cmdline")).orElse(List.of());
  }

  private boolean isExiting(ProcessView earlier) throws IOException {
    return switch (new ProcFs(proc).find(earlier.pid())) {
      case ProcFs.Found.Gone _ -> false;
      case ProcFs.Found.Unreadable _ -> Files.exists(proc.resolve("" + earlier.pid()));
      case ProcFs.Found.There(ProcessView now) ->
          now.startTicks() == earlier.startTicks()
              && String.join("", commandLine(now)).isEmpty()
              && (now.alive() || threads(now) > 1);
    };
  }

  private long threads(ProcessView process) throws IOException {
    Path tasks = proc.resolve(process.pid() + "/task");
    try (Stream<Path> all = Files.list(tasks)) {
      return all.count();
    } catch (IOException e) {
      if (Files.exists(tasks)) {
        throw e;
      }
      return 0;
    }
  }

  private static String after(String option, List<String> words) {
    int at = words.indexOf(option);
    return at < 0 || at + 1 >= words.size() ? "" : words.get(at + 1);
  }
}
