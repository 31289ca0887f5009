package ha.cli.command;

import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.system.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Enumeration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * One node's backup: a ZIP archive, which every system can look into.
 *
 * @param about what it is of
 * @param files everything else, by name
 */
record Backup(About about, SortedMap<String, byte[]> files) {
  /** Before the paths of the node's own files. */
  static final String OWN = "files";

  /** The definitions in force. */
  static final String DEFINITIONS = "definitions.yaml";

  private static final String ABOUT = "backup.json";
  private static final long LONGEST = 256L << 20;

  /**
   * What a backup is of.
   *
   * @param clusterFile where it looks for definitions to begin with
   * @param ledger where it keeps the record
   */
  record About(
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
  void write(Path to) throws IOException {
    SortedMap<String, byte[]> all = new TreeMap<>(files);
    all.put(ABOUT, Json.pretty(about).getBytes(StandardCharsets.UTF_8));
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
   * Reads one.
   *
   * @throws IOException with a sentence for people if it is no backup
   */
  static Backup read(Path from) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    try (ZipFile zip = new ZipFile(from.toFile())) {
      long left = LONGEST;
      for (Enumeration<? extends ZipEntry> e = zip.entries(); e.hasMoreElements(); ) {
        ZipEntry entry = e.nextElement();
        byte[] content = zip.getInputStream(entry).readNBytes((int) left);
        left -= content.length;
        files.put(entry.getName(), content);
      }
    } catch (ZipException e) {
      throw new IOException(from + " is no backup, or is damaged: " + e.getMessage(), e);
    }
    byte[] about = files.remove(ABOUT);
    if (about == null || !files.containsKey(DEFINITIONS)) {
      throw new IOException(from + " was not written by hactl backup");
    }
    return new Backup(Json.read(about, About.class), files);
  }
}
