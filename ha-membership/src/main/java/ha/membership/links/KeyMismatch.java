package ha.membership.links;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The reason why a process that has the cluster key and uses a peer's name cannot connect. */
public sealed interface KeyMismatch {
  /**
   * It is not heard, for the peer is known by another key.
   *
   * @param shown the key that it has; empty if it shows none, as an older daemon does
   * @param peerIsHeard whether the peer itself is there, with its key
   */
  record Refused(InetSocketAddress from, Optional<NodeKey> shown, boolean peerIsHeard)
      implements KeyMismatch {}

  /** The peer knows this node by another key than {@code own}. */
  record Unwelcome(NodeName self, NodeKey own) implements KeyMismatch {}
}
