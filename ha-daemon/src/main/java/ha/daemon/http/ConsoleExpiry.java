package ha.daemon.http;

import ha.api.ServerCertificate;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The expiry of the web console's certificate. */
public final class ConsoleExpiry {
  private ConsoleExpiry() {}

  /**
   * Empty if the console is disabled or uses the daemon's own certificate, which is renewed
   * automatically.
   *
   * @throws IOException if the console could not use the configured files
   */
  public static Optional<Instant> of(NodeConfig.Console console) throws IOException {
    if (console.opening() == NodeConfig.Opening.NEVER || console.certificate().isEmpty()) {
      return Optional.empty();
    }
    Path file = console.certificate().get();
    ServerCertificate configured = ConsoleIdentity.read(file, console.key().orElse(file));
    return Optional.of(configured.certificate().getNotAfter().toInstant());
  }
}
