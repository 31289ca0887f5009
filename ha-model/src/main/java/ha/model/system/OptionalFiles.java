package ha.model.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads files that may be missing, such as those of a process that has exited. Every error gives an
 * empty result, so do not use this to distinguish "gone" from "unknown".
 */
public final class OptionalFiles {
  private OptionalFiles() {}

  /** The file's UTF-8 text, stripped of surrounding white space. */
  public static Optional<String> text(Path file) {
    try {
      return Optional.of(Files.readString(file).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** As {@link TextFile#readAny(Path)}. */
  public static Optional<String> anyText(Path file) {
    return bytes(file).map(TextFile::readAny);
  }

  /** The NUL-separated fields of a file such as {@code cmdline}, decoded as ISO 8859-1. */
  public static Optional<List<String>> words(Path file) {
    return bytes(file)
        .map(all -> List.of(new String(all, StandardCharsets.ISO_8859_1).split("\0", -1)));
  }

  public static Optional<byte[]> bytes(Path file) {
    try {
      return Optional.of(Files.readAllBytes(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The target of a symbolic link. */
  public static Optional<Path> target(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The directory entries that match the glob, in no particular order. */
  public static List<Path> entries(Path directory, String glob) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, glob)) {
      all.forEach(found::add);
    } catch (IOException | DirectoryIteratorException e) {
      return List.of();
    }
    return List.copyOf(found);
  }
}
