package ha.vm.usage;

import ha.host.ToolText;
import ha.host.VmCounters;
import ha.host.view.VmSample;
import ha.host.xen.XenInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A server's installed memory, and its CPU and memory counters in the form of a VM's. */
record ServerCounters(Optional<Long> memoryBytes, VmSample sample) {
  private static final long MILLIS_PER_TICK = 10;

  /** User, nice, system, irq and softirq. The user time includes that of the guests. */
  private static final Pattern BUSY =
      Pattern.compile("cpu +(\\d+) (\\d+) (\\d+) \\d+ \\d+ (\\d+) (\\d+)");

  /** Reads the texts of {@code /proc/stat} and {@code /proc/meminfo}. */
  static ServerCounters ofLinux(String stat, String meminfo, Instant at) {
    Optional<Long> total = ToolText.number(meminfo, "MemTotal").map(kib -> kib << 10);
    return of(
        total,
        Optional.of(stat.lines().skip(1).takeWhile(line -> line.startsWith("cpu")).count())
            .filter(cpus -> cpus > 0),
        BUSY.matcher(stat)
            .results()
            .findFirst()
            .map(times ->
                MILLIS_PER_TICK
                    * IntStream.rangeClosed(1, times.groupCount())
                        .mapToObj(times::group)
                        .mapToLong(Long::parseLong)
                        .sum()),
        total.flatMap(
            all -> ToolText.number(meminfo, "MemAvailable").map(kib -> all - (kib << 10))),
        at);
  }

  /** Linux sees only dom0, so this adds up all domains. The list must not be empty. */
  static ServerCounters ofXen(XenInfo info, List<VmSample> domains) {
    return of(
        info.totalMib().map(mib -> mib << 20),
        info.cpus(),
        domains.stream().flatMap(one -> one.counters().cpuMillis().stream()).reduce(Long::sum),
        domains.stream().flatMap(one -> one.counters().memoryBytes().stream()).reduce(Long::sum),
        domains.getFirst().at());
  }

  private static ServerCounters of(
      Optional<Long> total,
      Optional<Long> cpus,
      Optional<Long> cpuMillis,
      Optional<Long> used,
      Instant at) {
    Optional<Long> none = Optional.empty();
    return new ServerCounters(
        total, new VmSample(new VmCounters(cpus, cpuMillis, used, none, none, none, none), at));
  }
}
