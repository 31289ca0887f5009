package ha.agents.libvirt;

import ha.agents.AgentResult;
import ha.agents.Seen;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.MonoTime;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds a domain's QEMU processes without libvirt, by their command lines. */
final class QemuProcesses {
  private static final Duration MAX_SCAN_AGE = Duration.ofSeconds(5);

  private record SharedScan(MonoTime time, Map<String, List<ProcessView>> byUuid) {}

  private final Path proc;
  private Optional<SharedScan> sharedScan = Optional.empty();

  /**
   * By domain name. A killed process loses its command line first, while its threads may still have
   * disk writes in progress.
   */
  private final Map<String, List<ProcessView>> lastSeen = new ConcurrentHashMap<>();

  QemuProcesses(Path proc) {
    this.proc = proc;
  }

  /** Scans all processes. Only this can prove that a domain has none. */
  Seen<List<ProcessView>> of(ManagedDomain domain) {
    try {
      List<ProcessView> found = new ArrayList<>();
      for (ProcessView process : new ProcFs(proc).alive()) {
        if (runs(process, domain)) {
          found.add(process);
        }
      }
      for (ProcessView earlier : lastSeen(domain)) {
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

  /**
   * Like {@link #of}, but a second process may be found {@link #MAX_SCAN_AGE} late. The monitors of
   * healthy domains share one scan, because a scan for each would have quadratic cost.
   */
  Seen<List<ProcessView>> ofRunning(ManagedDomain domain, MonoTime now) {
    List<ProcessView> known = lastSeen(domain);
    if (known.size() == 1
        && new ProcFs(proc).find(known.getFirst().pid())
            instanceof ProcFs.Found.There(ProcessView process)
        && process.startTicks() == known.getFirst().startTicks()
        && runs(process, domain)
        && domain.uuid().filter(uuid -> isOnlyProcess(process, uuid, now)).isPresent()) {
      return new Seen.Known<>(List.of(process));
    }
    return of(domain);
  }

  /** The result of the latest scan for this domain. The processes may have exited since. */
  List<ProcessView> lastSeen(ManagedDomain domain) {
    return lastSeen.getOrDefault(domain.name(), List.of());
  }

  /** A cheap guess, which proves nothing. */
  boolean probablyRuns(ManagedDomain domain) {
    return lastSeen(domain).stream().anyMatch(process -> runs(process, domain));
  }

  private boolean isOnlyProcess(ProcessView process, String uuid, MonoTime now) {
    try {
      return recentScan(now).byUuid().getOrDefault(uuid, List.of()).stream()
          .allMatch(other -> other.pid() == process.pid());
    } catch (IOException e) {
      return false; // The caller's own scan reports the error.
    }
  }

  private synchronized SharedScan recentScan(MonoTime now) throws IOException {
    if (sharedScan.filter(scan -> now.before(scan.time().plus(MAX_SCAN_AGE))).isEmpty()) {
      Map<String, List<ProcessView>> byUuid =
          new ProcFs(proc)
              .alive().stream()
                  .filter(QemuProcesses::isQemu)
                  .collect(
                      Collectors.groupingBy(
                          qemu -> after("-uuid", commandLine(qemu)).toLowerCase(Locale.ROOT)));
      sharedScan = Optional.of(new SharedScan(now, byUuid));
    }
    return sharedScan.orElseThrow();
  }

  private static boolean isQemu(ProcessView process) {
    return process.name().startsWith("qemu") || process.name().equals("kvm");
  }

  private boolean runs(ProcessView process, ManagedDomain domain) {
    if (!isQemu(process)) {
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
