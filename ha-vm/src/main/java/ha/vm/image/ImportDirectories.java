package ha.vm.image;

import ha.model.job.Job;
import ha.model.system.PrivateFiles;
import ha.vm.OvaFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * One directory for each OVA that is imported through the web console, with the uploaded file and
 * its unpacked disks. The directories are on the file system of the image library.
 */
public record ImportDirectories(ImageFiles files) {
  /** An upload can take hours, so it must survive a break in which the browser is asleep. */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  public Path of(String id) {
    return root().resolve(id);
  }

  private Path root() {
    return files.directory().resolve(".imports");
  }

  /** Fails unless a file of this size fits. */
  public void create(String id, long bytes) throws IOException {
    files.makeDirectory();
    if (bytes > 0) {
      files.requireSpace(bytes);
    }
    PrivateFiles.makeDirectory(of(id));
  }

  /** Postpones the deletion. Returns false if the directory has already been deleted. */
  public boolean renew(String id, Instant now) throws IOException {
    try {
      Files.setLastModifiedTime(of(id), FileTime.from(now));
      return true;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  public void deleteFiles(String id) throws IOException {
    for (Path file : list(of(id))) {
      Files.deleteIfExists(file);
    }
  }

  public void delete(String id) throws IOException {
    deleteFiles(id);
    Files.deleteIfExists(of(id));
  }

  /** Deletes the imports whose job has ended, and the abandoned ones that have no job. */
  public void deleteUnused(List<Job> jobs, Instant now) throws IOException {
    for (Path directory : list(root())) {
      if (!OvaFiles.isInUse(directory, jobs)
          && (jobs.stream().anyMatch(job -> OvaFiles.reads(job, directory))
              || Files.getLastModifiedTime(directory)
                  .toInstant()
                  .plus(ABANDONED_AFTER)
                  .isBefore(now))) {
        delete(String.valueOf(directory.getFileName()));
      }
    }
  }

  /** The IDs of the active jobs that read an import. */
  List<Long> readers(List<Job> jobs) {
    return jobs.stream()
        .filter(job -> job.state().isActive() && OvaFiles.reads(job, root()))
        .map(Job::id)
        .toList();
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isReadable(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
