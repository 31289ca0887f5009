package ha.api;

import ha.model.NodeName;

/**
 * All links and sessions of a node's console have ended.
 *
 * @param sessions how many there were
 * @param listening the port is open all the same, for the node's configuration says so
 */
public record ConsoleClosed(NodeName node, int sessions, boolean listening) {}
