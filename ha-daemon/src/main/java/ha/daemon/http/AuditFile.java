package ha.daemon.http;

import ha.api.ApiJson;
import ha.api.AuditEntry;
import ha.model.json.Json;
import ha.model.system.OwnerOnly;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Audit entries as JSON lines, in a current file and one rotated file. Not thread-safe. */
record AuditFile(Path file, long largestBytes) {
  private Path older() {
    return file.resolveSibling(file.getFileName() + ".1");
  }

  void add(AuditEntry entry) throws IOException {
    PrivateFiles.makeDirectory(Objects.requireNonNull(file.getParent()));
    if (Files.exists(file) && Files.size(file) > largestBytes) {
      Files.move(file, older(), StandardCopyOption.ATOMIC_MOVE);
    }
    try (FileChannel channel =
        OwnerOnly.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      // The newline comes first, so that a torn write cannot corrupt the next entry.
      ByteBuffer line = StandardCharsets.UTF_8.encode("\n" + Json.text(entry));
      while (line.hasRemaining()) {
        channel.write(line);
      }
      channel.force(false);
    }
  }

  /** The oldest first. */
  List<AuditEntry> entries() throws IOException {
    List<AuditEntry> entries = new ArrayList<>();
    for (Path each : List.of(older(), file)) {
      if (Files.exists(each)) {
        new String(Files.readAllBytes(each), StandardCharsets.UTF_8)
            .lines()
            .forEach(line -> whole(line).ifPresent(entries::add));
      }
    }
    return entries;
  }

  private static Optional<AuditEntry> whole(String line) {
    try {
      return Optional.of(ApiJson.read(line.getBytes(StandardCharsets.UTF_8), AuditEntry.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
