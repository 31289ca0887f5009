package ha.backup.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets guests and resynchronizations use a disk before a backup does. An I/O priority would not do:
 * many schedulers ignore it, and a guest's write waits for a delayed read of the same chunk.
 */
final class DiskCourtesy {
  static final Path SYSFS = Path.of("/sys/class/block");

  /** A backup keeps a quarter of the time of a busy disk. */
  private static final int PAUSE_FACTOR = 3;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

  /** Each has the numbers of the reads and the writes in progress. */
  private final List<Path> counters = new ArrayList<>();

  DiskCourtesy(Path sysfs, Path device) {
    try {
      addDisks(
          Files.isRegularFile(device)
              ? deviceBelow(sysfs, device)
              : sysfs.resolve(device.toRealPath().getFileName().toString()));
    } catch (IOException e) {
      counters.clear(); // It is on no block device.
    }
  }

  private static Path deviceBelow(Path sysfs, Path file) throws IOException {
    long id = (Long) Files.getAttribute(file, "unix:dev");
    // The layout of Linux's dev_t: 12 bits of the major number divide the minor number.
    String numbers = ((id >> 8) & 0xfff) + ":" + ((id & 0xff) | ((id >> 12) & 0xfff00));
    try (Stream<Path> devices = Files.list(sysfs)) {
      for (Path device : devices.toList()) {
        if (Files.readString(device.resolve("dev")).strip().equals(numbers)) {
          return device;
        }
      }
    }
    throw new NoSuchFileException("block device " + numbers);
  }

  private void addDisks(Path device) throws IOException {
    List<Path> lower = List.of();
    if (Files.isDirectory(device.resolve("slaves"))) {
      try (Stream<Path> files = Files.list(device.resolve("slaves"))) {
        lower = files.toList();
      }
    }
    for (Path below : lower) {
      addDisks(below);
    }
    Path counter = device.resolve("inflight").toRealPath();
    if (lower.isEmpty() && !counters.contains(counter)) {
      counters.add(counter);
    }
  }

  /** Call this between two reads, when each request in progress is someone else's. */
  Duration pauseAfter(Duration read) {
    return counters.stream().anyMatch(DiskCourtesy::isBusy)
        ? Collections.min(List.of(read.multipliedBy(PAUSE_FACTOR), MAX_PAUSE))
        : Duration.ZERO;
  }

  private static boolean isBusy(Path counter) {
    try {
      return Files.readString(counter).chars().anyMatch(digit -> digit > '0');
    } catch (IOException e) {
      return false;
    }
  }
}
