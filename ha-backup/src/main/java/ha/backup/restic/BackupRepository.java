package ha.backup.restic;

import ha.backup.overlay.MergedImage;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The operations that store, read and delete backups. {@link Restic} describes each one. */
public interface BackupRepository {
  /** The service through which a step reaches its repository. */
  @FunctionalInterface
  interface Opener {
    BackupRepository open(RepositoryAddress address);
  }

  /** Receives the content of a file. */
  @FunctionalInterface
  interface ContentReader {
    void read(InputStream content) throws IOException, InterruptedException;
  }

  void awaitWritable(Duration timeout) throws IOException, InterruptedException;

  void checkStructure() throws IOException, InterruptedException;

  void readPart(int part, int parts, Optional<Long> bytesPerSecond)
      throws IOException, InterruptedException;

  RepositoryContents contents(Duration timeout) throws IOException, InterruptedException;

  BackupManifest manifest(RepositoryContents contents, String id)
      throws IOException, InterruptedException;

  BackupFile store(
      BackupSubject subject,
      BackupSource source,
      Optional<Long> bytesPerSecond,
      LongConsumer progress)
      throws IOException, InterruptedException;

  /** Marks the differential backups that use one of these restic snapshots. */
  void markSuspect(BackupSubject subject, List<String> images)
      throws IOException, InterruptedException;

  StoredBackup commit(BackupManifest draft) throws IOException, InterruptedException;

  void read(BackupFile file, ContentReader reader) throws IOException, InterruptedException;

  /** Like {@link #read}, but the content includes the changes in the file's overlay. */
  default void readImage(BackupFile file, ContentReader reader)
      throws IOException, InterruptedException {
    if (file.overlay().isEmpty()) {
      read(file, reader);
    } else {
      read(
          file.overlay().get(),
          overlay -> read(file, base -> reader.read(new MergedImage(base, overlay, file.bytes()))));
    }
  }

  void forget(List<String> ids) throws IOException, InterruptedException;

  void prune() throws IOException, InterruptedException;
}
