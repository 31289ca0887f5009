package ha.agents.hardware;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads sysfs. Devices can disappear at any time, so an unreadable file counts as empty. */
final class SysFs {
  private SysFs() {}

  static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  static String name(Path entry) {
    return String.valueOf(entry.getFileName());
  }

  static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    } catch (IOException e) {
      return "";
    }
  }

  static Optional<Long> count(Path file) {
    return Optional.of(text(file)).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
  }
}
