package ha.host.libvirt;

import ha.host.ToolText;
import ha.host.VmCounters;
import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * One domain in the output of {@code virsh domstats}.
 *
 * @param maxMemoryBytes 0 if unknown
 * @param diskRequests the sum of all completed reads, writes and flushes
 */
public record DomainStats(
    boolean running, long maxMemoryBytes, long diskRequests, VmCounters counters) {
  private static final String HEADING = "Domain: '";

  /** The fields utime and stime of proc_pid_stat(5). */
  private static final Pattern CPU_TICKS = Pattern.compile(".*\\) (?:\\S+ ){11}(\\d+) (\\d+)");

  /** VIR_DOMAIN_RUNNING. */
  private static final long RUNNING = 1;

  /** The domains by name. */
  static Map<String, DomainStats> parse(String output) {
    Map<String, Map<String, Long>> sections = new TreeMap<>();
    Map<String, Long> totals = new HashMap<>();
    for (String line : ToolText.lines(output)) {
      if (line.startsWith(HEADING) && line.length() > HEADING.length()) {
        totals = new HashMap<>();
        sections.put(line.substring(HEADING.length(), line.length() - 1), totals);
      } else {
        add(line, totals);
      }
    }
    Map<String, DomainStats> domains = new TreeMap<>();
    sections.forEach((name, values) -> domains.put(name, of(values)));
    return domains;
  }

  /** Takes the disk counters from the kernel's accounting for the domain's QEMU, if it has any. */
  DomainStats withProcessIo(String name, Path root) {
    Optional<Path> process =
        OptionalFiles.text(root.resolve("run/libvirt/qemu/" + name + ".pid"))
            .map(pid -> root.resolve("proc/" + pid));
    String io = process.flatMap(path -> OptionalFiles.text(path.resolve("io"))).orElse("");
    return new DomainStats(
        running,
        maxMemoryBytes,
        diskRequests,
        new VmCounters(
            counters.cpus(),
            counters.cpuMillis().or(() -> process.flatMap(DomainStats::cpuMillis)),
            counters.memoryBytes(),
            ToolText.number(io, "read_bytes").or(counters::readBytes),
            ToolText.number(io, "write_bytes").or(counters::writtenBytes),
            counters.receivedBytes(),
            counters.sentBytes()));
  }

  /**
   * The query omits the CPU time on an overloaded host, where it matters most. A tick has 10 ms.
   */
  private static Optional<Long> cpuMillis(Path process) {
    return OptionalFiles.text(process.resolve("stat"))
        .flatMap(stat -> CPU_TICKS.matcher(stat).results().findFirst())
        .map(ticks -> 10 * (Long.parseLong(ticks.group(1)) + Long.parseLong(ticks.group(2))));
  }

  /** Adds {@code block.1.rd.bytes=5} to the total {@code block.rd.bytes}. */
  private static void add(String line, Map<String, Long> totals) {
    int dot = line.indexOf('.');
    int equals = line.indexOf('=');
    int digits = line.length() - equals - 1;
    if (dot > 0
        && equals > dot
        && digits >= 1
        && digits <= 19
        && afterDigits(line, equals + 1) == line.length()) {
      int rest = afterDigits(line, dot + 1);
      String key = line.substring(0, dot) + line.substring(rest == dot + 1 ? dot : rest, equals);
      totals.merge(key, Long.parseUnsignedLong(line, equals + 1, line.length(), 10), Long::sum);
    }
  }

  private static int afterDigits(String line, int from) {
    int at = from;
    while (at < line.length() && Character.isDigit(line.charAt(at))) {
      at++;
    }
    return at;
  }

  private static DomainStats of(Map<String, Long> totals) {
    Function<String, Optional<Long>> total = key -> Optional.ofNullable(totals.get(key));
    return new DomainStats(
        totals.getOrDefault("state.state", 0L) == RUNNING,
        totals.getOrDefault("balloon.maximum", 0L) << 10,
        totals.getOrDefault("block.rd.reqs", 0L)
            + totals.getOrDefault("block.wr.reqs", 0L)
            + totals.getOrDefault("block.fl.reqs", 0L),
        new VmCounters(
            total.apply("vcpu.current"),
            total.apply("cpu.time").map(nanos -> nanos / 1_000_000),
            total.apply("balloon.rss").map(kib -> kib << 10),
            total.apply("block.rd.bytes"),
            total.apply("block.wr.bytes"),
            total.apply("net.rx.bytes"),
            total.apply("net.tx.bytes")));
  }
}
