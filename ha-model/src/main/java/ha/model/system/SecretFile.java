package ha.model.system;

import ha.model.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads secret files. A file must belong to root or this process's user, and be accessible only to
 * its owner. The secret is the first non-blank line. Leading white space is kept, but trailing
 * white space is removed because editors do not show it.
 */
public final class SecretFile {
  private static final int LONGEST = 4096;

  /** Matches bytes: a UTF-8 byte-order mark, blank lines, and the secret. */
  private static final Pattern SECRET =
      Pattern.compile("(?:\\xEF\\xBB\\xBF)?+(?:[ \\t\\r\\n]*[\\r\\n])?+([^\\r\\n]*[^ \\t\\r\\n])");

  private static final Pattern UTF_16 = Pattern.compile("\\xFF\\xFE|\\xFE\\xFF");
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
    check(file);
    byte[] bytes = new byte[LONGEST + 1];
    CharBuffer text = CharBuffer.allocate(0);
    try (InputStream in = Files.newInputStream(file)) {
      int length = in.readNBytes(bytes, 0, bytes.length);
      // ISO 8859-1 has one character for each byte, so the secret need not be UTF-8.
      text = StandardCharsets.ISO_8859_1.decode(ByteBuffer.wrap(bytes, 0, length));
      Matcher secret = SECRET.matcher(text);
      if (UTF_16.matcher(text).lookingAt()) {
        throw new Unusable("secret file " + file + " is UTF-16; " + TextFile.NotText.FIX);
      } else if (!secret.lookingAt()) {
        throw new Unusable("secret file " + file + " is empty");
      } else if (secret.end() > LONGEST) {
        throw new Unusable("secret file " + file + " is longer than " + LONGEST + " bytes");
      }
      return Arrays.copyOfRange(bytes, secret.start(1), secret.end(1));
    } catch (IOException e) {
      throw unusable(file, e);
    } finally {
      Arrays.fill(bytes, (byte) 0);
      Arrays.fill(text.array(), '\0');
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
