package ha.model.system;

import ha.model.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/**
 * Reads secret files. A file must belong to root or this process's user, and be accessible only to
 * its owner. The secret is the first non-blank line. Leading white space is kept, but trailing
 * white space is removed because editors do not show it.
 */
public final class SecretFile {
  private static final int LONGEST = 4096;
  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
  private static final Set<PosixFilePermission> OTHERS =
      EnumSet.complementOf(
          EnumSet.of(
              PosixFilePermission.OWNER_READ,
              PosixFilePermission.OWNER_WRITE,
              PosixFilePermission.OWNER_EXECUTE));

  private SecretFile() {}

  /**
   * Returns the secret, which the caller should wipe after use.
   *
   * @throws Unusable with the cause and a remedy
   */
  public static byte[] read(Path file) throws Unusable {
    byte[] buffer = new byte[LONGEST + 1];
    try {
      requirePrivate(file);
      int length;
      try (InputStream in = Files.newInputStream(file)) {
        length = in.readNBytes(buffer, 0, buffer.length);
      }
      if (!TextFile.charset(buffer).equals(StandardCharsets.UTF_8)) {
        throw new Unusable("secret file " + file + " is UTF-16; " + TextFile.NotText.FIX);
      }
      int begin = startsWithMark(buffer) ? BYTE_ORDER_MARK.length : 0;
      int end = begin; // Behind the last visible character of the line that starts at begin.
      for (int i = begin; i < length && !(end > begin && endsLine(buffer[i])); i++) {
        if (endsLine(buffer[i])) {
          begin = end = i + 1;
        } else if (buffer[i] != ' ' && buffer[i] != '\t') {
          end = i + 1;
        }
      }
      if (end > LONGEST) {
        throw new Unusable("secret file " + file + " is longer than " + LONGEST + " bytes");
      }
      if (end == begin) {
        throw new Unusable("secret file " + file + " is empty");
      }
      return Arrays.copyOfRange(buffer, begin, end);
    } catch (IOException e) {
      throw unusable(file, e);
    } finally {
      Arrays.fill(buffer, (byte) 0);
    }
  }

  /**
   * Checks owner and mode without reading it.
   *
   * @throws Unusable with the cause and a remedy
   */
  public static void check(Path file) throws Unusable {
    try {
      requirePrivate(file);
    } catch (IOException e) {
      throw unusable(file, e);
    }
  }

  private static boolean startsWithMark(byte[] buffer) {
    return Arrays.equals(buffer, 0, BYTE_ORDER_MARK.length, BYTE_ORDER_MARK, 0, 3);
  }

  private static boolean endsLine(byte b) {
    return b == '\n' || b == '\r';
  }

  private static Unusable unusable(Path file, IOException e) {
    return new Unusable(
        "secret file "
            + file
            + (e instanceof NoSuchFileException
                ? " does not exist"
                : " cannot be read: " + e.getMessage()));
  }

  private static void requirePrivate(Path file) throws IOException, Unusable {
    PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
    if (!attributes.isRegularFile()) {
      throw new Unusable("secret file " + file + " is not a regular file");
    }
    for (PosixFilePermission permission : attributes.permissions()) {
      if (OTHERS.contains(permission)) {
        throw new Unusable(
            "secret file "
                + file
                + " has mode "
                + PosixFilePermissions.toString(attributes.permissions())
                + "; only its owner may have access, so run: chmod 600 "
                + Shell.word(file));
      }
    }
    if (!FileOwner.isRootOrUs(file)) {
      throw new Unusable(
          "secret file "
              + file
              + " belongs to "
              + attributes.owner().getName()
              + "; it must belong to root or to the user that runs this process");
    }
  }

  /** A secret file that is missing, empty or open to others. */
  public static final class Unusable extends Exception {
    /** The message is shown to the user. */
    public Unusable(String message) {
      super(message);
    }
  }
}
