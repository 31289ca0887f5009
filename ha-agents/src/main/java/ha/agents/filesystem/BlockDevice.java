package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Looks up the host's block devices. */
final class BlockDevice {
  private static final int BLOCK = 0x6000;
  private static final int KIND = 0xf000;

  private BlockDevice() {}

  /** Finds a device file by path, label or UUID. */
  static Optional<Path> find(AgentCall call, String device) throws InterruptedException {
    if (device.startsWith("/")) {
      return Optional.of(Path.of(device)).filter(Files::exists);
    }
    String found = Tools.output(call, Tools.command("findfs", device)).known().orElse("");
    return found.lines().findFirst().map(String::strip).map(Path::of);
  }

  /** The major and minor number, as in mountinfo; empty if the file is not a block device. */
  static Optional<String> number(Path file) {
    try {
      boolean block = ((int) Files.getAttribute(file, "unix:mode") & KIND) == BLOCK;
      return block ? Optional.of(number(file, "unix:rdev")) : Optional.empty();
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  /** The number of the device that contains a file; empty if unknown. */
  static Optional<String> under(Path file) {
    try {
      return Optional.of(number(file, "unix:dev"));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }

  private static String number(Path file, String attribute) throws IOException {
    long number = (long) Files.getAttribute(file, attribute);
    // The glibc encoding of dev_t. The kernel uses 12 bits for the major and 20 for the minor.
    long major = (number >>> 8) & 0xfff;
    long minor = (number & 0xff) | ((number >>> 12) & 0xfff00);
    return major + ":" + minor;
  }
}
