package ha.api.backup;

import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.system.OwnerOnly;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * One node's backup. It is a ZIP archive, so that it can be inspected on any system.
 *
 * @param about the metadata
 * @param files the other entries, by name
 */
public record Backup(About about, SortedMap<String, byte[]> files) {
  /** The archive prefix of the node's own files. */
  public static final String OWN = "files";

  /** The entry with the current configuration. */
  public static final String DEFINITIONS = "definitions.yaml";

  private static final String ABOUT = "backup.json";
  private static final long MAX_BYTES = 256L << 20;
  private static final int MAX_ENTRIES = 10_000;
  private static final String TOO_LARGE = "contains more than the maximum of 256 MiB";

  /**
   * The metadata of a backup.
   *
   * @param clusterFile the path of the node's initial cluster configuration
   * @param ledger the directory of the node's replicated log
   */
  public record About(
      String cluster,
      NodeName node,
      Instant at,
      long revision,
      String clusterFile,
      String ledger) {}

  /**
   * Writes a file that only its owner can read.
   *
   * @throws java.nio.file.FileAlreadyExistsException if there is such a file
   */
  public void write(Path to) throws IOException {
    SortedMap<String, byte[]> all = new TreeMap<>(files);
    all.put(ABOUT, Json.pretty(about).getBytes(StandardCharsets.UTF_8));
    if (all.values().stream().mapToLong(content -> content.length).sum() > MAX_BYTES
        || all.size() > MAX_ENTRIES) {
      throw new IOException("it " + TOO_LARGE + " or " + MAX_ENTRIES + " files");
    }
    try (FileChannel channel =
            OwnerOnly.open(to, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
        OutputStream out = Channels.newOutputStream(channel);
        ZipOutputStream zip = new ZipOutputStream(out)) {
      for (Map.Entry<String, byte[]> file : all.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setLastModifiedTime(FileTime.from(about.at()));
        zip.putNextEntry(entry);
        zip.write(file.getValue());
        zip.closeEntry();
      }
      zip.finish();
      channel.force(true);
    }
  }

  /**
   * Reads a backup and verifies all of it.
   *
   * @throws IOException with a message for the user if the file is damaged or is not a backup
   */
  public static Backup read(Path from) throws IOException {
    SortedMap<String, byte[]> files;
    try {
      files = verifiedEntries(from);
    } catch (ZipException | EOFException | IllegalArgumentException e) {
      throw new IOException(from + " is not a backup, or is damaged: " + e.getMessage(), e);
    }
    byte[] about = files.remove(ABOUT);
    if (about == null || !files.containsKey(DEFINITIONS)) {
      throw new IOException(from + " was not written by hactl node backup");
    }
    try {
      return new Backup(complete(Json.read(about, About.class)), files);
    } catch (IllegalArgumentException e) {
      throw new IOException(from + " was not written by hactl node backup: " + e.getMessage(), e);
    }
  }

  private static About complete(@Nullable About about) {
    if (about == null
        || Stream.of(about.cluster(), about.node(), about.at(), about.clusterFile(), about.ledger())
            .anyMatch(Objects::isNull)) {
      throw new IllegalArgumentException(ABOUT + " is incomplete");
    }
    return about;
  }

  /**
   * ZipFile checks no checksum, and ZipInputStream does not notice a missing end. So the stream
   * reads and verifies the entries, and each must match the index at the end of the archive. That
   * also detects a damaged name, which no checksum covers.
   */
  private static SortedMap<String, byte[]> verifiedEntries(Path from) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (ZipFile index = new ZipFile(from.toFile());
        ZipInputStream zip =
            new ZipInputStream(new BufferedInputStream(Files.newInputStream(from)))) {
      if (index.size() > MAX_ENTRIES) {
        throw new IOException(from + " has more than " + MAX_ENTRIES + " entries");
      }
      long left = MAX_BYTES;
      for (ZipEntry listed : Collections.list(index.entries())) {
        String name = listed.getName();
        ZipEntry entry = zip.getNextEntry();
        if (entry == null || !entry.getName().equals(name)) {
          throw new ZipException("the index of the archive does not match the entries");
        }
        if (listed.getSize() < 0 || listed.getSize() > left) {
          throw new IOException(from + " is damaged, or " + TOO_LARGE);
        }
        byte[] content = new byte[(int) listed.getSize()];
        left -= content.length;
        // The stream compares the checksum when it reaches the end of the entry.
        if (zip.readNBytes(content, 0, content.length) < content.length || zip.read() >= 0) {
          throw new ZipException("entry " + Json.text(name) + " has the wrong size");
        }
        if (!listed.isDirectory() && files.put(name, content) != null) {
          throw new ZipException("the archive has two entries named " + Json.text(name));
        }
      }
      if (zip.getNextEntry() != null) {
        throw new ZipException("the index of the archive is incomplete");
      }
    }
    return files;
  }
}
