package ha.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares generated text with a file in the repository. {@code -Drewrite=true} updates it. */
public final class GoldenFiles {
  private GoldenFiles() {}

  /** For a test that updates only a part of its file. */
  public static boolean isRewriting() {
    return Boolean.getBoolean("rewrite");
  }

  public static void check(Path file, CharSequence actual) throws IOException {
    if (isRewriting()) {
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Files.writeString(file, actual);
    }
    assertThat(actual.toString())
        .as("%s; update it with -Drewrite=true", file)
        .isEqualTo(Files.readString(file));
  }
}
