package ha.api;

import java.util.Optional;

/**
 * A browser's login request.
 *
 * @param token a {@link TokenSecret}, or the part after {@code #} in a {@link ConsoleLink}
 * @param remember true for a session of 30 days instead of 12 hours; ignored for a link
 */
public record ConsoleLogin(String token, Optional<Boolean> remember) {
  public ConsoleLogin(String token) {
    this(token, Optional.empty());
  }
}
