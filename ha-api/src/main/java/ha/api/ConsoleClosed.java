package ha.api;

import ha.model.NodeName;

/**
 * Confirms that all login links and sessions of a node's console were revoked.
 *
 * @param sessions the number of closed sessions
 * @param listening true if the port stays open because the console is enabled permanently
 */
public record ConsoleClosed(NodeName node, int sessions, boolean listening) {}
