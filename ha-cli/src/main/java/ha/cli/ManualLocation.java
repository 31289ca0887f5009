package ha.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells where the manual is installed, after a message that refers to one of its pages. */
final class ManualLocation {
  private static final Pattern PAGE = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

  private ManualLocation() {}

  /** The note for a text that names a page such as {@code docs/guides/fencing/configure.md}. */
  static Optional<String> note(String text) {
    return text.contains("docs/")
        ? note(text, System.getProperty("java.class.path", ""))
        : Optional.empty();
  }

  /** The class path starts with a jar in the {@code lib} directory of the installation. */
  static Optional<String> note(String text, String classPath) {
    Path jar = Path.of(classPath.split(":", 2)[0]).toAbsolutePath();
    if (!jar.toString().endsWith(".jar") || !PAGE.matcher(text).find()) {
      return Optional.empty();
    }
    return Stream.of("../docs", "../../doc/ha/docs")
        .map(relative -> jar.resolveSibling(relative).normalize())
        .filter(Files::isDirectory)
        .findFirst()
        .map(directory -> "The manual (docs/) is in " + directory);
  }
}
