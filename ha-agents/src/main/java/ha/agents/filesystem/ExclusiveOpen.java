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
 * Whether somebody has a block device for himself, as every file system on one has: out of sight,
 * in a mount namespace without processes, or under a number of its own like btrfs. The kernel lets
 * nobody else open it with {@code O_EXCL} then (open(2)).
 */
final class ExclusiveOpen {
  private static final int O_NONBLOCK = 0x800;
  private static final int O_CLOEXEC = 0x80000;

  /** The same on all processors that Java runs on with Linux. */
  private static final int O_EXCL = 0x80;

  private static final int EBUSY = 16;

  /**
   * That it is not there, has no medium, or is a DRBD volume that is not promoted; and that we may
   * not look, which leaves what the lists of mounts say.
   */
  private static final Set<Integer> NOBODY = Set.of(2, 6, 19, 123, 124, 1, 13);

  /** A disk that is gone may hold whoever opens it. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
  private static final SystemCall OPEN = SystemCall.variadic("open", ValueLayout.ADDRESS, INT);
  private static final SystemCall CLOSE = SystemCall.of("close", INT);

  private ExclusiveOpen() {}

  /**
   * Who has it, in words; empty if nobody has, or if it is gone.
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
        .join(PATIENCE);
    return said.get();
  }

  /** The kernel names the file that it has made for a device. */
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
