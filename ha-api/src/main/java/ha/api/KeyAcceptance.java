package ha.api;

import ha.model.NodeName;

/**
 * An administrator's request to accept a new key for a node.
 *
 * @param key the public key, as in {@link NodeKeyList#key} on that node
 */
public record KeyAcceptance(NodeName node, String key) {}
