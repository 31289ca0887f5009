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
 * Files that need not be there, such as those of a process that may have ended. Whatever cannot be
 * read is empty; so not for who has to tell "gone" from "unknown".
 */
public final class OptionalFiles {
  private OptionalFiles() {}

  /** Its text in UTF-8, without the white space at its ends. */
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

  /** What NUL characters part, as in {@code cmdline} and {@code environ}; a byte a character. */
  public static Optional<List<String>> words(Path file) {
    return bytes(file)
        .map(all -> List.of(new String(all, StandardCharsets.ISO_8859_1).split("\0", -1)));
  }

  /** All that it holds. */
  public static Optional<byte[]> bytes(Path file) {
    try {
      return Optional.of(Files.readAllBytes(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Where a symbolic link leads. */
  public static Optional<Path> target(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** What is in a directory and has such a name, in no order. */
  public static List<Path> entries(Path directory, String glob) {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, glob)) {
      all.forEach(found::add);
    } catch (IOException | DirectoryIteratorException e) {
      return List.of();
    }
    return found;
  }
}
