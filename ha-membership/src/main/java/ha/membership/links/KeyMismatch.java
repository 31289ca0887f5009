package ha.membership.links;

import ha.model.NodeName;
import java.net.InetSocketAddress;

/** The reason why a process that has the cluster key and uses a peer's name cannot connect. */
public sealed interface KeyMismatch {
  /**
   * The process is rejected, because a different key is recorded for the peer.
   *
   * @param shown the key that it presented
   * @param peerIsHeard whether the real peer is connected with the recorded key
   */
  record Refused(InetSocketAddress from, NodeKey shown, boolean peerIsHeard)
      implements KeyMismatch {}

  /** The peer has recorded a key for this node that differs from {@code own}. */
  record RefusedByPeer(NodeName self, NodeKey own) implements KeyMismatch {}
}
