package ha.model.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Reads text files, removing any byte-order mark and normalizing line endings to {@code \n}.
 *
 * <p>UTF-16 is accepted if it has a byte-order mark. Invalid UTF-8 is an error in our own files,
 * because it could change a name. In other programs' files, it is replaced with U+FFFD.
 */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private TextFile() {}

  /**
   * The text of one of our own files.
   *
   * @throws NotText with the position and a remedy
   */
  public static String read(Path file) throws IOException {
    return read(Files.readAllBytes(file));
  }

  /** Like {@link #read(Path)}, but for content that is already in memory. */
  public static String read(byte[] bytes) throws NotText {
    CharsetDecoder decoder = charset(bytes).newDecoder(); // It reports what is malformed.
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(in, out, true);
    String text = plain(out.flip().toString());
    if (result.isError()) {
      String found = String.format(Locale.ROOT, "byte 0x%02X is not valid UTF-8", in.get());
      throw new NotText(text, found);
    }
    int zero = text.indexOf('\0');
    if (zero >= 0) {
      throw new NotText(
          text.substring(0, zero), "the file contains a NUL byte and may be in UTF-16");
    }
    return text;
  }

  /** The text of a file that belongs to another program. */
  public static String readAny(Path file) throws IOException {
    return readAny(Files.readAllBytes(file));
  }

  /** Like {@link #readAny(Path)}, but for content that is already in memory. */
  public static String readAny(byte[] bytes) {
    return plain(new String(bytes, charset(bytes)));
  }

  /** The charset that the byte-order mark indicates, or UTF-8. */
  static Charset charset(byte[] bytes) {
    int start = bytes.length < 2 ? 0 : ((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF);
    return switch (start) {
      case 0xFEFF -> StandardCharsets.UTF_16BE;
      case 0xFFFE -> StandardCharsets.UTF_16LE;
      default -> StandardCharsets.UTF_8;
    };
  }

  private static String plain(String decoded) {
    boolean marked = !decoded.isEmpty() && decoded.charAt(0) == BYTE_ORDER_MARK;
    String text = marked ? decoded.substring(1) : decoded;
    return text.indexOf('\r') < 0 ? text : text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /** A file has an invalid encoding at a given position. */
  public static final class NotText extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    public static final String EXPECTED = "text in UTF-8";

    public static final String FIX = "save the file as UTF-8";

    /** The 1-based line number. */
    public final int line;

    /** The 1-based column, in characters. */
    public final int column;

    /** A description of the invalid content. */
    public final String found;

    private NotText(String before, String found) {
      int start = before.lastIndexOf('\n') + 1;
      this.line = 1 + (int) before.chars().filter(c -> c == '\n').count();
      this.column = 1 + before.codePointCount(start, before.length());
      this.found = found;
    }

    @Override
    public String getMessage() {
      return "line " + line + ", column " + column + ": " + found + "; " + FIX;
    }
  }
}
