package ha.api;

import ha.model.NodeName;

/**
 * The user, node and cluster of a browser session.
 *
 * @param role the user's current role, spelled as in the configuration
 */
public record ConsoleSession(String user, String role, NodeName node, String cluster) {}
