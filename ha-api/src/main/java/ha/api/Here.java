package ha.api;

import ha.model.NodeName;

/**
 * Identifies the daemon that received the request, which is never forwarded.
 *
 * @param node the name of the node on the caller's host
 */
public record Here(NodeName node) {}
