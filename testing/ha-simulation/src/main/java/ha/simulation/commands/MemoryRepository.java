package ha.simulation.commands;

import ha.backup.restic.BackupRepository;
import ha.backup.restic.BackupSource;
import ha.backup.restic.RepositoryContents;
import ha.model.Sha256;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;

/** A restic repository in memory, which several clusters can share. */
final class MemoryRepository {
  private record ListedSnapshot(String id, List<String> tags) {}

  private final Map<String, ListedSnapshot> snapshots = new LinkedHashMap<>();
  private final Map<String, byte[]> files = new HashMap<>();
  private final Map<String, BackupManifest> manifests = new LinkedHashMap<>();
  private final Map<String, String> firstUsers = new HashMap<>();
  private int stored;

  /** By ID, the oldest first. */
  Map<String, BackupManifest> manifests() {
    return manifests;
  }

  /** The image with its overlay. Empty if a part is missing. */
  Optional<byte[]> content(BackupFile file) {
    ByteArrayOutputStream image = new ByteArrayOutputStream();
    try {
      new Client().readImage(file, content -> content.transferTo(image));
      return Optional.of(image.toByteArray());
    } catch (IOException | InterruptedException e) {
      return Optional.empty();
    }
  }

  /** The backup that has first stored the images of a differential one. It may be gone. */
  Optional<String> baseOf(String id) {
    return Objects.requireNonNull(manifests.get(id)).files().stream()
        .filter(file -> file.overlay().isPresent())
        .findFirst()
        .map(file -> firstUsers.get(file.snapshot()));
  }

  RepositoryContents contents() {
    try {
      return new RepositoryContents(Json.text(List.copyOf(snapshots.values())), true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  BackupRepository.Opener opener() {
    return _ -> new Client();
  }

  private String add(List<String> tags) {
    String id = Sha256.hex("snapshot " + stored++);
    snapshots.put(id, new ListedSnapshot(id, tags));
    return id;
  }

  private final class Client implements BackupRepository {
    @Override
    public void awaitWritable(Duration timeout) {}

    @Override
    public void checkStructure() {}

    @Override
    public void readPart(int part, int parts, Optional<Long> bytesPerSecond) {}

    @Override
    public RepositoryContents contents(Duration timeout) {
      return MemoryRepository.this.contents();
    }

    @Override
    public BackupManifest manifest(RepositoryContents contents, String id) {
      return Objects.requireNonNull(manifests.get(id));
    }

    @Override
    public BackupFile store(
        BackupSubject subject,
        BackupSource source,
        Optional<Long> bytesPerSecond,
        LongConsumer progress)
        throws IOException {
      byte[] content = new byte[Math.toIntExact(source.bytes())];
      ByteBuffer chunk = ByteBuffer.allocate(1 << 20);
      try (ReadableByteChannel channel = source.content().open()) {
        for (int done = 0; done < content.length; ) {
          if (channel.read(chunk.clear()) < 0) {
            throw new IOException(source.name() + " ended early");
          }
          int count = Math.min(chunk.position(), content.length - done);
          chunk.get(0, content, done, count);
          done += count;
        }
      }
      String id = add(RepositoryContents.dataTags(subject));
      files.put(id, content);
      return new BackupFile(source.name(), source.disk(), id, source.bytes(), id, source.bytes());
    }

    @Override
    public void markSuspect(BackupSubject subject, List<String> images) {
      var _ = add(RepositoryContents.suspectTags(subject, images));
    }

    @Override
    public StoredBackup commit(BackupManifest draft) {
      String id =
          manifests.entrySet().stream()
              .filter(earlier -> earlier.getValue().files().equals(draft.files()))
              .map(Map.Entry::getKey)
              .findFirst()
              .orElseGet(() -> add(RepositoryContents.manifestTags(draft)));
      manifests.put(id, draft);
      draft.files().forEach(file -> firstUsers.putIfAbsent(file.snapshot(), id));
      return StoredBackup.of(id, draft);
    }

    @Override
    public void read(BackupFile file, BackupRepository.ContentReader reader)
        throws IOException, InterruptedException {
      reader.read(
          new ByteArrayInputStream(
              Optional.ofNullable(files.get(file.snapshot()))
                  .orElseThrow(() -> new IOException("no snapshot " + file.snapshot()))));
    }

    @Override
    public void forget(List<String> ids) {
      for (String id : ids) {
        snapshots.remove(id);
        files.remove(id);
        manifests.remove(id);
      }
    }

    @Override
    public void prune() {}
  }
}
