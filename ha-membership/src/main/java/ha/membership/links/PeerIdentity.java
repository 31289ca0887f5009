package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;
import org.jgroups.util.UUID;

/**
 * The process at the other end of a session.
 *
 * @param address its JGroups address, generated at startup
 */
record PeerIdentity(NodeName name, Incarnation incarnation, UUID address) {
  /** Creates an identity. Half of the address is a hash of the name, which ties it to the node. */
  static PeerIdentity draw(NodeName name, Incarnation incarnation) {
    return new PeerIdentity(name, incarnation, new UUID(half(name), Salt.draw().low()));
  }

  /** Whether the address matches the name. */
  boolean hasOwnAddress() {
    return address.getMostSignificantBits() == half(name);
  }

  private static long half(NodeName name) {
    return BigEndian.longAt(PacketFormat.digest(name.value()), 0);
  }
}
