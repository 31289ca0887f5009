package ha.api;

import ha.model.NodeName;

/**
 * Whom a browser's session stands for, and where.
 *
 * @param role at this moment, as the definitions spell it
 */
public record ConsoleSession(String user, String role, NodeName node, String cluster) {}
