package ha.membership.links;

import ha.model.Shell;
import ha.model.system.FileOwner;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * The cluster key file, which only its owner may read. The key has at least 32 bytes. Trailing
 * whitespace is ignored, so that the file can be copied as text. All other bytes are significant,
 * even those added by an editor, because all daemons must derive the same key.
 */
public final class KeyFile {
  private static final int LONGEST = 4096;
  private static final Set<PosixFilePermission> OWNER_ONLY =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  private KeyFile() {}

  /**
   * Writes a new key, mode 0600 from the start.
   *
   * @throws LinksException if the file is there already or cannot be written
   */
  public static void create(Path file) throws LinksException {
    byte[] text = line(KeyRing.draw());
    try (FileChannel channel =
        FileChannel.open(
            file,
            EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(OWNER_ONLY))) {
      Channels.newOutputStream(channel).write(text);
      channel.force(true);
    } catch (FileAlreadyExistsException e) {
      throw new LinksException(
          "key file "
              + file
              + " already exists; a new key would lock out the nodes that use the existing key",
          e);
    } catch (IOException e) {
      throw new LinksException("cannot write key file " + file + ": " + e.getMessage(), e);
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  /** Reads a secret. The file must exist and be private. */
  static byte[] read(Path file) throws LinksException {
    return read(file, LONGEST);
  }

  /** Like {@link #read(Path)}, with a custom size limit. */
  static byte[] read(Path file, int longest) throws LinksException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      requirePrivate(file);
      long size = channel.size();
      if (size > longest) {
        throw new LinksException(
            "key file " + file + " has " + size + " bytes; at most " + longest + " are expected");
      }
      return withoutEnd(Channels.newInputStream(channel).readNBytes((int) size));
    } catch (NoSuchFileException e) {
      throw new LinksException(
          "key file "
              + file
              + " is missing; copy it from another node, or create it if this is the first node",
          e);
    } catch (IOException e) {
      throw new LinksException("cannot read key file " + file + ": " + e.getMessage(), e);
    }
  }

  /** Durably replaces the file's content with the secret. */
  static void replace(Path file, byte[] secret) throws LinksException {
    try {
      PrivateFiles.replaceForGood(Files.exists(file) ? file.toRealPath() : file, line(secret));
    } catch (IOException e) {
      throw new LinksException("cannot write key file " + file + ": " + e.getMessage(), e);
    }
  }

  /** Appends a newline. */
  private static byte[] line(byte[] secret) {
    byte[] line = Arrays.copyOf(secret, secret.length + 1);
    line[secret.length] = '\n';
    return line;
  }

  /** Strips trailing whitespace. */
  private static byte[] withoutEnd(byte[] content) {
    int end = content.length;
    while (end > 0 && Character.isWhitespace(content[end - 1])) {
      end--;
    }
    return Arrays.copyOf(content, end);
  }

  private static void requirePrivate(Path file) throws IOException, LinksException {
    if (!FileOwner.isRootOrUs(file)) {
      throw new LinksException(
          "key file "
              + file
              + " belongs to "
              + Files.getOwner(file).getName()
              + ", so that user can read and change the key; run: chown "
              + FileOwner.processUser()
              + " "
              + Shell.word(file));
    }
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    boolean open =
        mode.stream()
            .anyMatch(p -> p.name().startsWith("GROUP_") || p.name().startsWith("OTHERS_"));
    if (open) {
      throw new LinksException(
          "key file "
              + file
              + " has mode "
              + PosixFilePermissions.toString(mode)
              + ", so other users can read the cluster's key; run: chmod 600 "
              + Shell.word(file));
    }
  }
}
