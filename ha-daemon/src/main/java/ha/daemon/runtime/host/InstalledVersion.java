package ha.daemon.runtime.host;

import ha.api.Product;
import ha.core.api.view.ApiView;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.system.TextFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Detects that the installed version differs from the running one. Members share it in the
 * attribute {@link ApiView#INSTALLED}.
 */
public final class InstalledVersion {
  /** System property with the path of the version file, if it is not next to the JARs. */
  private static final String FILE = "ha.installed";

  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

  private InstalledVersion() {}

  /**
   * Polls the version file.
   *
   * @param another called when the installed version changes; empty if it equals the running one
   */
  public static void watch(DaemonTasks tasks, Consumer<Optional<String>> another) {
    AtomicReference<String> reported = new AtomicReference<>(Product.version());
    tasks.repeat(
        "installed",
        BETWEEN_LOOKS,
        Urgency.URGENT,
        () -> {
          String version = read();
          if (!version.equals(reported.getAndSet(version))) {
            another.accept(Optional.of(version).filter(v -> !v.equals(Product.version())));
          }
        });
  }

  /** The installed version, or the running one if that cannot be read. */
  public static String read() {
    try {
      String version = TextFile.read(file()).strip();
      return version.isEmpty() ? Product.version() : version;
    } catch (IOException e) {
      return Product.version(); // Not a packaged build, or an upgrade is in progress.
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
