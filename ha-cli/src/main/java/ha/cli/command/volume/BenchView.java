package ha.cli.command.volume;

import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Tone;
import ha.model.Sizes;
import ha.model.job.JobAction;
import ha.model.job.JobResult.Measurement;
import ha.model.job.JobResult.Workload;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The results of {@code hactl volume bench}, as a bar chart relative to the bare disk. */
final class BenchView {
  private static final int BAR_WIDTH = 20;

  private BenchView() {}

  /** The writers of one setup together: their total throughput and their worst latencies. */
  private record Total(long bytesPerSecond, long medianMicros, long p99Micros) {
    static Total of(Measurement one) {
      return new Total(one.bytesPerSecond(), one.medianMicros(), one.p99Micros());
    }

    Total plus(Total other) {
      return new Total(
          bytesPerSecond + other.bytesPerSecond,
          Math.max(medianMicros, other.medianMicros),
          Math.max(p99Micros, other.p99Micros));
    }
  }

  static void onto(Page page, List<Measurement> all) {
    for (Workload workload : Workload.values()) {
      List<Measurement> measurements =
          all.stream().filter(one -> one.workload() == workload).toList();
      // Every write reaches both disks, so the slower one is the limit.
      measurements.stream()
          .filter(one -> one.step() == JobAction.MEASURE_DISK)
          .min(Comparator.comparingLong(Measurement::bytesPerSecond))
          .ifPresent(disk -> chart(page.heading(title(workload)), measurements, Total.of(disk)));
    }
    page.gap()
        .remark(
            "Percentages and factors are relative to the slower bare disk. Throughput is the sum of"
                + " all writers.");
  }

  private static void chart(Page page, List<Measurement> measurements, Total disk) {
    Map<String, Total> rows = new LinkedHashMap<>();
    measurements.stream()
        .sorted(Comparator.comparing(Measurement::step).thenComparing(Measurement::node))
        .forEach(one -> rows.merge(setup(one), Total.of(one), Total::plus));
    long fastest =
        Math.max(1, rows.values().stream().mapToLong(Total::bytesPerSecond).max().orElse(0));
    Table table = new Table(Table.KEEP, 1, Table.KEEP, Table.KEEP, Table.KEEP, Table.KEEP);
    table.row(JobView.titles("setup", "", "throughput", "", "median latency", "99th percentile"));
    rows.forEach((setup, total) ->
        table.row(
            Line.of(setup),
            Line.of(
                Tone.GOOD,
                "█".repeat((int) Math.ceilDiv(BAR_WIDTH * total.bytesPerSecond(), fastest))),
            Line.of(Sizes.rounded(total.bytesPerSecond()) + "/s"),
            Line.of(100 * total.bytesPerSecond() / Math.max(1, disk.bytesPerSecond()) + "%"),
            latency(total.medianMicros(), disk.medianMicros()),
            latency(total.p99Micros(), disk.p99Micros())));
    table.onto(page, 2);
  }

  private static Line latency(long micros, long diskMicros) {
    return Line.of(String.format(Locale.ROOT, "%.2f ms", micros / 1000.0))
        .plus(
            Tone.FAINT,
            String.format(Locale.ROOT, " (%.1f×)", (double) micros / Math.max(1, diskMicros)));
  }

  private static String title(Workload workload) {
    return switch (workload) {
      case SYNC_4K -> "Synchronous 4 KiB writes, one at a time";
      case RANDOM_4K -> "Random 4 KiB writes, 32 at a time";
      case SEQUENTIAL_1M -> "Sequential 1 MiB writes, 4 at a time";
    };
  }

  private static String setup(Measurement one) {
    return switch (one.step()) {
      case MEASURE_ONE_WRITER -> "one writer";
      case MEASURE_TWO_WRITERS -> "two writers";
      case MEASURE_BOTH_DIRECTIONS -> "both directions";
      case MEASURE_FILE_SYSTEM -> "OCFS2";
      case JobAction _ -> "disk of " + one.node();
    };
  }
}
