package ha.api;

import ha.model.NodeName;

/**
 * A person's word that a node has this key of its own from now on.
 *
 * @param key its public half, as {@link NodeKeyList#key} of that node
 */
public record KeyAcceptance(NodeName node, String key) {}
