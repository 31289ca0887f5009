package ha.api;

import ha.model.NodeName;
import ha.model.definition.AccessRole;
import java.time.Instant;

/**
 * A way into the console, for whoever asked.
 *
 * @param link {@code https://HOST:PORT/#TOKEN}; a secret, and good once
 * @param expires when it is no good any more (UTC)
 * @param fingerprint SHA-256 of the certificate, as browsers show it
 */
public record ConsoleLink(
    String link,
    Instant expires,
    String fingerprint,
    NodeName node,
    String user,
    AccessRole role) {}
