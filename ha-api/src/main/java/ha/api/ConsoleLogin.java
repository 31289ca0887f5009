package ha.api;

/**
 * What a browser sends to the console for a session.
 *
 * @param token what follows {@code #} in a {@link ConsoleLink}
 */
public record ConsoleLogin(String token) {}
