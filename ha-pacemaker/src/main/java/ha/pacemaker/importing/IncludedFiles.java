package ha.pacemaker.importing;

import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds and reads the files of an {@code include} statement. */
@FunctionalInterface
public interface IncludedFiles {
  /** The maximum size of an included file, in bytes. */
  int MAX_BYTES = 16 << 20;

  /**
   * Returns the text of each matching file by its name.
   *
   * @param from the file that has the statement; a relative pattern starts in its directory
   * @param pattern a path that may have wildcards
   */
  SortedMap<String, String> read(String from, String pattern) throws IOException;

  /** Reads from the local file system. */
  static SortedMap<String, String> onDisk(String from, String pattern) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    try {
      List<Path> found =
          List.of(pattern.startsWith("/") ? Path.of("/") : Path.of(from).resolveSibling(""));
      for (Path part : Path.of(pattern)) {
        found = matching(found, part.toString());
      }
      for (Path file : found.stream().filter(Files::isRegularFile).toList()) {
        if (Files.size(file) > MAX_BYTES) {
          throw new IOException(file + " is larger than " + (MAX_BYTES >> 20) + " MiB");
        }
        texts.put(file.toString(), TextFile.readAny(file));
      }
    } catch (IllegalArgumentException e) {
      throw new IOException("the pattern is not valid", e);
    }
    return texts;
  }

  private static List<Path> matching(List<Path> directories, String name) throws IOException {
    if (!name.matches(".*[*?\\[{].*")) {
      return directories.stream().map(directory -> directory.resolve(name)).toList();
    }
    List<Path> found = new ArrayList<>();
    for (Path directory : directories.stream().filter(Files::isDirectory).toList()) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, name)) {
        for (Path entry : entries) {
          // As in glob(3), a wildcard does not match a leading dot.
          if (name.startsWith(".") || !entry.getFileName().toString().startsWith(".")) {
            found.add(entry);
          }
        }
      }
    }
    return List.copyOf(found);
  }
}
