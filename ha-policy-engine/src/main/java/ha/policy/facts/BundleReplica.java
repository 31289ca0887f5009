package ha.policy.facts;

import java.util.Optional;

/**
 * One container of a bundle and its associated resources.
 *
 * @param number zero-based
 * @param connection the connection to the container, if the bundle has a child
 * @param guest the node that the connection reaches
 * @param child the instance of the bundle's child that runs in the container
 */
public record BundleReplica(
    Resource bundle,
    int number,
    Resource container,
    Optional<Resource> address,
    Optional<Resource> connection,
    Optional<Node> guest,
    Optional<Resource> child) {}
