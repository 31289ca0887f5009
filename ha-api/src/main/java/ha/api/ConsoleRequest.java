package ha.api;

import java.util.Optional;

/**
 * Requests a console login link for the local node.
 *
 * @param reachedAt the IP address at which the caller reached this host, for example over SSH. The
 *     caller's browser can probably reach it too.
 */
public record ConsoleRequest(Optional<String> reachedAt) {}
