package ha.model.ledger;

import ha.model.definition.AccessRole;
import java.time.Instant;

/**
 * A credential for the web console and its API. The cluster knows only the hash of its secret.
 *
 * @param id the first characters of the secret, by which a login attempt finds its token
 * @param hash the SHA-256 hash of the whole secret, in hexadecimal
 * @param author the user who created it
 */
public record ApiToken(
    String name,
    AccessRole role,
    String id,
    String hash,
    Instant created,
    Instant expires,
    String author,
    String reason) {
  public boolean hasExpired(Instant now) {
    return !now.isBefore(expires);
  }

  /** Omits the ID and the hash, so that they reach no log. */
  @Override
  public String toString() {
    return "token " + name;
  }
}
