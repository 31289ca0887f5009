package ha.cli;

import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Compares text with golden files. {@code -Drewrite=true} regenerates them. */
final class Golden {
  private static final Path DIRECTORY = Path.of("src/test/resources/ha/cli/golden");

  private Golden() {}

  static void check(String name, String text) throws IOException {
    Path file = DIRECTORY.resolve(name + ".txt");
    GoldenFiles.check(file, text);
  }
}
