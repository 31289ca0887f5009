package ha.api;

import ha.model.NodeName;
import ha.model.definition.AccessRole;
import java.time.Instant;
import java.util.List;

/**
 * A console login link for the caller.
 *
 * @param link {@code https://HOST:PORT/#TOKEN}; secret, and valid for one login
 * @param byAddress the link with each of the node's IP addresses, if {@code HOST} is only a host
 *     name that a browser may be unable to resolve
 * @param expires the expiration time (UTC)
 * @param fingerprint the SHA-256 hash of the certificate, as browsers show it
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
