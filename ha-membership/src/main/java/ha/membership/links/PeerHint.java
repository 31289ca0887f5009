package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.net.InetSocketAddress;

/** An observation about a peer. A hint alone must never cause a resource start or a fence. */
public sealed interface PeerHint {
  /**
   * The peer's host repeatedly reports a closed port, and no packet has arrived since. The daemon
   * has probably exited while the host is still running.
   */
  record ProcessGone(NodeName peer, Incarnation incarnation) implements PeerHint {}

  /** The host has reported the closed port again after {@link ProcessGone}. */
  record PortStillClosed(NodeName peer) implements PeerHint {}

  /** Another process has taken the place of the one that was reported as gone. */
  record ProcessStarted(NodeName peer) implements PeerHint {}

  /** No packet from the peer arrived on this link within the link timeout. */
  record LinkDown(NodeName peer, int link) implements PeerHint {}

  /** A packet from the peer arrived on a link that was down. */
  record LinkUp(NodeName peer, int link) implements PeerHint {}

  /** Another running process uses the name of this node or of a connected peer. */
  record DuplicateName(NodeName name, InetSocketAddress address) implements PeerHint {}

  /** The peer refuses this process because it is connected to another one with this node's name. */
  record RefusedAsDuplicate(NodeName peer) implements PeerHint {}

  /** Packets are encrypted with a key that this node does not have. */
  record WrongKey(InetSocketAddress address) implements PeerHint {}

  /** A node of another cluster, with the same key, sends to us. */
  record WrongCluster(InetSocketAddress address, String cluster) implements PeerHint {}
}
