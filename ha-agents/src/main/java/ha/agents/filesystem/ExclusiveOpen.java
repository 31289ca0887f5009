package ha.agents.filesystem;

import ha.model.system.OptionalFiles;
import ha.posix.SystemCall;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Checks whether a block device is in exclusive use, by opening it with {@code O_EXCL} (open(2)).
 * This also detects file systems that the mount table does not reveal: detached ones, those in a
 * namespace without processes, and those with their own device number, such as btrfs.
 */
final class ExclusiveOpen {
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;

  /** The value is the same on all Linux architectures that Java supports. */
  private static final int O_EXCL = 0x80;

  private static final int EBUSY = 16;

  /**
   * The errno values that are treated as "not in use": the device is missing, has no medium, or is
   * an unpromoted DRBD volume. Permission errors are included, so the mount tables decide then.
   */
  private static final Set<Integer> NOBODY = Set.of(2, 6, 19, 123, 124, 1, 13);

  /** Opening a disk that has disappeared can block. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final SystemCall OPEN = SystemCall.variadic("open", ValueLayout.ADDRESS, INT);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private ExclusiveOpen() {}

  /**
   * Describes why the device may be in use; empty if it is free or missing.
   *
   * @param number major and minor number, {@code 8:17}
   */
  static Optional<String> on(String number, Path system) throws InterruptedException {
    Optional<Path> device = file(number, system);
    if (device.isEmpty()) {
      return Optional.empty();
    }
    AtomicReference<Optional<String>> said =
        new AtomicReference<>(
            Optional.of(device.get() + " cannot be opened: it is not responding"));
    Thread.ofPlatform()
        .daemon()
        .name("claim of " + number)
        .start(() -> said.set(ask(device.get())))
        .join(TIMEOUT);
    return said.get();
  }

  /** Finds the device file by the name that the kernel reports in sysfs. */
  private static Optional<Path> file(String number, Path system) {
    return OptionalFiles.text(system.resolve("sys/dev/block/" + number + "/uevent"))
        .orElse("")
        .lines()
        .filter(line -> line.startsWith("DEVNAME="))
        .map(line -> system.resolve("dev").resolve(line.substring("DEVNAME=".length())))
        .filter(Files::exists)
        .findFirst();
  }

  private static Optional<String> ask(Path device) {
    try (Arena arena = Arena.ofConfined()) {
      SystemCall.Result opened =
          OPEN.call(arena.allocateFrom(device.toString()), O_EXCL | O_NONBLOCK | O_CLOEXEC);
      int error = opened.value() < 0 ? opened.error() : CLOSE.call((int) opened.value()).error();
      if (error == EBUSY) {
        return Optional.of("the kernel is still using a file system on " + device);
      }
      return error == 0 || NOBODY.contains(error)
          ? Optional.empty()
          : Optional.of(device + " cannot be opened: error " + error);
    }
  }
}
