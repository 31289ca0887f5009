package ha.vm.image;

import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.system.OwnerOnly;
import ha.model.system.PrivateFiles;
import ha.model.vm.LibraryImage;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of the image library on this node. A file gets its name only after its checksum has
 * been verified. Until then it is in a subdirectory, under a file ID.
 *
 * @param reservedBytes the space that stays free, because the daemon's state may need it
 */
public record ImageFiles(Path directory, long reservedBytes) {

  public static final ImageFiles LOCAL = new ImageFiles(Path.of(LibraryImage.DIRECTORY), 1L << 30);

  static final int BUFFER_BYTES = 256 << 10;

  /** Much unwritten data would delay the daemon's own writes to this file system. */
  private static final long FLUSH_BYTES = 32 << 20;

  /** Longer than an upload may be idle, and than the start of its job takes. */
  private static final Duration ABANDONED_AFTER = Duration.ofMinutes(5);

  public static String fileId(String seed) {
    return Sha256.hex(seed).substring(0, 32);
  }

  public static boolean isFileId(String text) {
    return text.matches("[0-9a-f]{32}");
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public Path incoming(String fileId) {
    return incomingDirectory().resolve(fileId);
  }

  private Path incomingDirectory() {
    return directory.resolve(".incoming");
  }

  /** Checks only the size. */
  public boolean has(LibraryImage image) throws IOException {
    try {
      return Files.size(file(image.name())) == image.bytes();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** The space that new images may use. */
  long freeBytes() throws IOException {
    Path existing = directory;
    while (Files.notExists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    return Math.max(0, Files.getFileStore(existing).getUsableSpace() - reservedBytes);
  }

  void requireSpace(long bytes) throws IOException {
    long free = freeBytes();
    if (bytes > free) {
      throw new IOException(
          "there is not enough space in %s: the image needs a further %s, and %s are available"
              .formatted(directory, Sizes.rounded(bytes), Sizes.rounded(free)));
    }
  }

  /** Starts an empty file, which will have this size. */
  public IncomingFile create(String fileId, long bytes) throws IOException {
    makeDirectory();
    PrivateFiles.makeDirectory(incomingDirectory());
    discard(fileId);
    requireSpace(bytes);
    return new IncomingFile(fileId, bytes);
  }

  void makeDirectory() throws IOException {
    if (Files.notExists(directory)) {
      Files.createDirectories(directory);
      // QEMU runs as another user. libvirt gives it an ISO, but not the directory.
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }
  }

  /** A file that is being written. Closing it before {@link #complete} deletes it. */
  public final class IncomingFile implements Closeable {
    private final String fileId;
    private final long bytes;
    private final FileChannel channel;
    private long written;
    private long flushed;
    private boolean complete;

    private IncomingFile(String fileId, long bytes) throws IOException {
      this.fileId = fileId;
      this.bytes = bytes;
      channel =
          OwnerOnly.open(incoming(fileId), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    public long written() {
      return written;
    }

    public void write(ByteBuffer data) throws IOException {
      try {
        while (data.hasRemaining()) {
          written += channel.write(data);
        }
      } catch (IOException e) {
        throw new IOException("cannot write to " + directory + ": " + e.getMessage(), e);
      }
      if (written - flushed >= FLUSH_BYTES) {
        channel.force(false);
        flushed = written;
        requireSpace(bytes - written);
      }
    }

    public void complete() throws IOException {
      channel.force(true);
      try (FileChannel parent = FileChannel.open(incomingDirectory())) {
        parent.force(true);
      }
      complete = true;
    }

    @Override
    public void close() throws IOException {
      channel.close();
      if (!complete) {
        discard(fileId);
      }
    }
  }

  public void discard(String fileId) throws IOException {
    Files.deleteIfExists(incoming(fileId));
  }

  void delete(String name) throws IOException {
    if (Files.exists(file(name))) {
      PrivateFiles.deleteForGood(file(name));
    }
  }

  /** Deletes the incomplete files that a crash has left, except those of the active jobs. */
  public void discardAbandoned(Set<String> activeFileIds, Instant now) throws IOException {
    if (!Files.isReadable(incomingDirectory())) {
      return;
    }
    try (Stream<Path> files = Files.list(incomingDirectory())) {
      for (Path file : files.toList()) {
        if (!activeFileIds.contains(String.valueOf(file.getFileName()))
            && Files.getLastModifiedTime(file).toInstant().plus(ABANDONED_AFTER).isBefore(now)) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
