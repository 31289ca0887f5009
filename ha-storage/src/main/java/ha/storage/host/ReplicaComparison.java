package ha.storage.host;

import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the replicas with DRBD's online verification. A block that is being written can differ
 * for a moment, so only blocks that differ in two runs count. DRBD's own counter cannot show that,
 * because it keeps the marks of earlier runs. The kernel log lists the blocks of each run. If the
 * log is too small for them, the counter is the result.
 */
record ReplicaComparison(StorageTools tools, DrbdDevice drbd, IntConsumer progress) {
  private static final int SECTOR_BYTES = 512;
  private static final long MIN_GAP_SECTORS = (64 << 20) / SECTOR_BYTES;
  private static final Map<String, String> STOP_NOW = Map.of("stop", "0");
  private static final Pattern DIFFERENCE =
      Pattern.compile("Out of sync: start=([0-9]{1,18}), size=([0-9]{1,18}) \\(sectors\\)");

  /** Sectors from {@code start} up to, but not including, {@code end}. */
  record SectorRange(long start, long end) {}

  long differentBytes() throws IOException, InterruptedException {
    // A run that an earlier daemon has started may have begun anywhere, and can take a day.
    if (drbd.is(DrbdStatistics::isVerifying)) {
      tools.succeeds(verify(STOP_NOW));
      StorageTools.await(() -> !drbd.is(DrbdStatistics::isVerifying));
    }
    Optional<List<SectorRange>> first = compare(Map.of("start", "0"), progress);
    Optional<List<SectorRange>> second = compareAgain(first.orElse(List.of()));
    if (first.isPresent() && second.isPresent()) {
      return SECTOR_BYTES * overlap(first.get(), second.get());
    }
    long markedKib = requireInSync().outOfSyncKib();
    if (markedKib == 0) {
      throw new IOException(
          "the kernel log has no complete comparison; the replicas were disconnected, or other"
              + " messages have filled the log");
    }
    return markedKib * 1024;
  }

  private DrbdStatistics requireInSync() throws IOException, InterruptedException {
    return drbd.statistics()
        .filter(DrbdStatistics::isInSync)
        .orElseThrow(() ->
            new IOException(
                "the replicas are not connected and in sync; the link or a disk may have failed"));
  }

  /** Reads only the parts of the disk that have differed. */
  private Optional<List<SectorRange>> compareAgain(List<SectorRange> differences)
      throws IOException, InterruptedException {
    List<SectorRange> all = new ArrayList<>();
    for (SectorRange span : spans(differences)) {
      Optional<List<SectorRange>> found =
          compare(Map.of("start", "" + span.start(), "stop", "" + span.end()), _ -> {});
      if (found.isEmpty()) {
        return found;
      }
      all.addAll(found.get());
    }
    return Optional.of(all);
  }

  /** Joins neighboring ranges, which are in ascending order, because each run takes a second. */
  static List<SectorRange> spans(List<SectorRange> ranges) {
    List<SectorRange> spans = new ArrayList<>();
    for (SectorRange range : ranges) {
      boolean near = !spans.isEmpty() && range.start() - spans.getLast().end() < MIN_GAP_SECTORS;
      spans.add(near ? new SectorRange(spans.removeLast().start(), range.end()) : range);
    }
    return spans;
  }

  /** Empty if the kernel log does not contain the whole run. */
  private Optional<List<SectorRange>> compare(Map<String, String> range, IntConsumer percent)
      throws IOException, InterruptedException {
    DrbdStatistics before = requireInSync();
    tools.run(verify(range));
    try {
      StorageTools.await(() -> {
        Optional<DrbdStatistics> running = drbd.statistics().filter(DrbdStatistics::isVerifying);
        // An estimate: the counter also includes the reads of the volume's user.
        running.ifPresent(now ->
            percent.accept(
                Math.clamp(
                    100 * (now.readKib() - before.readKib()) / Math.max(1, now.sizeKib()), 0, 99)));
        return running.isEmpty();
      });
    } catch (InterruptedException e) {
      tools.run(verify(STOP_NOW));
      throw e;
    }
    // The kernel writes its summary before it leaves the verifying state.
    return lastRun(tools.query("dmesg"), drbd.disk().minor(), requireInSync().outOfSyncKib() == 0);
  }

  private List<String> verify(Map<String, String> range) throws IOException, InterruptedException {
    return drbd.isDrbd9()
        ? DrbdDriver.verify(drbd.name(), drbd.number().orElse(0), range)
        : DrbdDriver.verify(drbd.disk().minor(), range);
  }

  /**
   * The differences of the latest run, in ascending order; empty if that run did not finish. Also
   * empty if the log has lost the start of the run, unless DRBD has no block marked.
   */
  static Optional<List<SectorRange>> lastRun(String kernelLog, int minor, boolean nothingMarked) {
    Pattern device = Pattern.compile("\\bdrbd" + minor + "\\b");
    List<SectorRange> ranges = new ArrayList<>();
    boolean complete = nothingMarked;
    boolean finished = false;
    for (String line : kernelLog.lines().filter(device.asPredicate()).toList()) {
      Matcher difference = DIFFERENCE.matcher(line);
      if (line.contains("Starting Online Verify")) {
        ranges.clear();
        complete = true;
        finished = false;
      } else if (difference.find()) {
        long start = Long.parseLong(difference.group(1));
        ranges.add(new SectorRange(start, start + Long.parseLong(difference.group(2))));
      }
      finished |= line.contains("Online verify done");
    }
    ranges.sort(Comparator.comparingLong(SectorRange::start));
    return finished && complete ? Optional.of(ranges) : Optional.empty();
  }

  /** The number of sectors in both lists, which are in ascending order. */
  static long overlap(List<SectorRange> one, List<SectorRange> other) {
    long sectors = 0;
    for (int i = 0, j = 0; i < one.size() && j < other.size(); ) {
      SectorRange a = one.get(i);
      SectorRange b = other.get(j);
      sectors += Math.max(0, Math.min(a.end(), b.end()) - Math.max(a.start(), b.start()));
      if (a.end() < b.end()) {
        i++;
      } else {
        j++;
      }
    }
    return sectors;
  }
}
