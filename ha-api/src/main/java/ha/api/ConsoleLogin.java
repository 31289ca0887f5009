package ha.api;

/**
 * A browser's login request.
 *
 * @param token the part after {@code #} in a {@link ConsoleLink}
 */
public record ConsoleLogin(String token) {}
