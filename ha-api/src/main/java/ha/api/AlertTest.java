package ha.api;

import ha.model.NodeName;
import java.util.Optional;

/**
 * Asks a node to send an alert that says it is a test.
 *
 * @param recipient absent: to all
 */
public record AlertTest(NodeName node, Optional<String> recipient) implements Queries.ForNode {}
