package ha.daemon.runtime.host;

import ha.api.Product;
import ha.daemon.api.view.ApiView;
import ha.model.system.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Which version lies where this daemon was started from: another one than runs, once a new one was
 * installed. Members tell it to each other as {@link ApiView#INSTALLED}.
 */
public final class InstalledVersion {
  /** System property: the file that names the version, where it is not beside the jars. */
  private static final String FILE = "ha.installed";

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

  private InstalledVersion() {}

  /**
   * Looks now and then, on a thread of its own, because a disk may hang; until that is interrupted.
   *
   * @param another told of the version that is installed whenever that changes; empty if it is the
   *     one that runs
   */
  public static Thread watch(Consumer<Optional<String>> another) {
    return Thread.ofPlatform().daemon().name("installed").start(() -> look(another));
  }

  private static void look(Consumer<Optional<String>> another) {
    Optional<String> told = Optional.empty();
    try {
      while (true) {
        Optional<String> now = Optional.of(read()).filter(v -> !v.equals(Product.version()));
        if (!now.equals(told)) {
          another.accept(now);
          told = now;
        }
        Thread.sleep(BETWEEN_LOOKS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The version that is installed; the one that runs, where that cannot be seen. */
  public static String read() {
    try {
      String version = TextFile.read(file()).strip();
      return version.isEmpty() ? Product.version() : version;
    } catch (IOException e) {
      return Product.version(); // Not from a distribution, or it is being replaced at this moment.
    }
  }

  private static Path file() {
    String given = System.getProperty(FILE, "");
    return given.isEmpty() ? jar().resolveSibling("version") : Path.of(given);
  }

  /** The installation directory, which contains {@code lib}. */
  public static Path home() {
    return jar().resolveSibling("..").normalize();
  }

  private static Path jar() {
    CodeSource source = Product.class.getProtectionDomain().getCodeSource();
    return Path.of(URI.create(source.getLocation().toString()));
  }
}
