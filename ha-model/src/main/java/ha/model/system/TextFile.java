package ha.model.system;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads text files in the encodings of YAML: UTF-8, or another Unicode encoding with a byte-order
 * mark. The text has no such mark, and its lines end with {@code \n}.
 */
public final class TextFile {
  private TextFile() {}

  /** The text of one of our own files, in which an invalid byte could change a name. */
  public static String read(Path file) throws IOException {
    return read(Files.readAllBytes(file));
  }

  /** Like {@link #read(Path)}, but for content that is already in memory. */
  public static String read(byte[] bytes) throws NotText {
    String text;
    try {
      text = new YamlUnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString();
    } catch (IOException e) {
      throw new NotText("the file has a byte that is not valid UTF-8");
    }
    if (text.indexOf('\0') >= 0) {
      throw new NotText("the file contains a NUL byte and may be in UTF-16");
    }
    return plain(text);
  }

  /** The text of another program's file. Invalid bytes, as in a comment, become U+FFFD. */
  public static String readAny(Path file) throws IOException {
    return readAny(Files.readAllBytes(file));
  }

  /** Like {@link #readAny(Path)}, but for content that is already in memory. */
  public static String readAny(byte[] bytes) {
    YamlUnicodeReader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes));
    try {
      var _ = reader.read(new char[0]); // The first read sets the encoding.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return plain(new String(bytes, reader.getEncoding()));
  }

  private static String plain(String decoded) {
    String text = decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /** A file has an invalid encoding. */
  public static final class NotText extends CharacterCodingException {
    private static final long serialVersionUID = 1L;

    public static final String EXPECTED = "text in UTF-8";
    public static final String FIX = "save the file as UTF-8";

    /** A description of the invalid content. */
    public final String found;

    private NotText(String found) {
      this.found = found;
    }

    @Override
    public String getMessage() {
      return found + "; " + FIX;
    }
  }
}
