package ha.api;

import ha.model.NodeName;
import ha.model.definition.AccessRole;
import java.time.Instant;
import java.util.List;

/**
 * A way into the console, for whoever asked.
 *
 * @param link {@code https://HOST:PORT/#TOKEN}; a secret, and good once
 * @param byAddress the same link with each address of the node, where {@code HOST} is only the name
 *     of its machine, which a browser may not know
 * @param expires when it is no good any more (UTC)
 * @param fingerprint SHA-256 of the certificate, as browsers show it
 */
public record ConsoleLink(
    String link,
    List<String> byAddress,
    Instant expires,
    String fingerprint,
    NodeName node,
    String user,
    AccessRole role) {
  public ConsoleLink {
    byAddress = List.copyOf(byAddress);
  }
}
