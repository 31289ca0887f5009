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
  private static final Pattern DIFFERENCE =
      Pattern.compile("Out of sync: start=([0-9]{1,18}), size=([0-9]{1,18}) \\(sectors\\)");

  /** Sectors from {@code start} up to, but not including, {@code end}. */
  record SectorRange(long start, long end) {}

  long differentBytes() throws IOException, InterruptedException {
    Optional<List<SectorRange>> first = compare();
    Optional<List<SectorRange>> second = first.orElse(List.of()).isEmpty() ? first : compare();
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

  /** Empty if the kernel log does not contain the whole run. */
  private Optional<List<SectorRange>> compare() throws IOException, InterruptedException {
    // A run that an earlier daemon has started may have begun anywhere.
    StorageTools.await(() -> !drbd.is(DrbdStatistics::isVerifying));
    DrbdStatistics before = requireInSync();
    verify(Map.of("start", "0"));
    try {
      StorageTools.await(() -> {
        Optional<DrbdStatistics> running = drbd.statistics().filter(DrbdStatistics::isVerifying);
        // An estimate: the counter also includes the reads of the volume's user.
        running.ifPresent(now ->
            progress.accept(
                Math.clamp(
                    100 * (now.readKib() - before.readKib()) / Math.max(1, now.sizeKib()), 0, 99)));
        return running.isEmpty();
      });
    } catch (InterruptedException e) {
      verify(Map.of("stop", "0"));
      throw e;
    }
    // The kernel writes its summary before it leaves the verifying state.
    return lastRun(tools.query("dmesg"), drbd.disk().minor(), requireInSync().outOfSyncKib() == 0);
  }

  private void verify(Map<String, String> range) throws IOException, InterruptedException {
    tools.run(
        drbd.isDrbd9()
            ? DrbdDriver.verify(drbd.name(), drbd.number().orElse(0), range)
            : DrbdDriver.verify(drbd.disk().minor(), range));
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
