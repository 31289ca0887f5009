package ha.api;

import ha.model.NodeName;
import java.util.Optional;

/**
 * Asks a node to send a test alert.
 *
 * @param recipient absent to send it to all recipients
 */
public record AlertTest(NodeName node, Optional<String> recipient) implements Queries.ForNode {}
