package ha.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The product's version. */
public final class Product {
  private static final String VERSION = read();

  private Product() {}

  /** Version of the build that these classes are from. */
  public static String version() {
    return VERSION;
  }

  private static String read() {
    try (InputStream text = Product.class.getResourceAsStream("version.txt")) {
      return text == null
          ? "unknown"
          : new String(text.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
