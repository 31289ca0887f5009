package ha.backup.restic;

import ha.model.Phrases;
import ha.model.backup.RepositoryAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Moves the files that restic cannot repair to the repository's directory {@code damaged}. */
record DamagedFiles(RepositoryAddress repository) {
  /** {@code ids} are the first characters of the names of files below {@code directory}. */
  void setAside(String directory, Set<String> ids) throws IOException {
    setAside(directory, ids, _ -> true);
  }

  void setAsideUnreadablePacks(Set<String> ids) throws IOException {
    setAside("data", ids, DamagedFiles::isStillDamaged);
  }

  private void setAside(String directory, Set<String> ids, Predicate<Path> confirmed)
      throws IOException {
    if (ids.isEmpty()) {
      return;
    }
    if (repository.directory().isEmpty()) {
      throw new IOException(
          "restic cannot remove some damaged files from a remote repository; move the files whose names start with %s out of its directory '%s', and repeat the command"
              .formatted(Phrases.any(List.copyOf(ids)), directory));
    }
    Path root = Path.of(repository.directory().orElseThrow());
    Path aside = Files.createDirectories(root.resolve("damaged"));
    for (String id : ids) {
      Path parent =
          root.resolve(directory).resolve(directory.equals("data") ? id.substring(0, 2) : "");
      try (DirectoryStream<Path> files = Files.newDirectoryStream(parent, id + "*")) {
        for (Path file : files) {
          if (confirmed.test(file)) {
            Files.move(
                file, aside.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
    }
  }

  /** restic's error may have been temporary. Each file is named after its SHA-256. */
  private static boolean isStillDamaged(Path file) {
    try (FileChannel channel = FileChannel.open(file);
        HashedStream data = new HashedStream(channel, Long.MAX_VALUE, Restic.STALL_TIMEOUT)) {
      data.transferTo(OutputStream.nullOutputStream());
      return !file.endsWith(data.sha256());
    } catch (IOException e) {
      return !Thread.currentThread().isInterrupted(); // A canceled job has proved nothing.
    }
  }
}
