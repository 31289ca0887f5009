package ha.api;

import java.util.Optional;

/**
 * Asks for a way into the console of the asked node.
 *
 * @param reachedAt address in figures at which the caller has reached this machine, as by ssh; a
 *     browser of theirs probably does so as well
 */
public record ConsoleRequest(Optional<String> reachedAt) {}
