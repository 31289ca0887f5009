package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;
import org.jgroups.util.UUID;

/**
 * Who is at the other end of a session.
 *
 * @param address the process's address in the message layer, drawn at its start
 */
record PeerIdentity(NodeName name, Incarnation incarnation, UUID address) {
  /**
   * Of a process that begins. Half of its address follows from its name, so it is nobody else's.
   */
  static PeerIdentity draw(NodeName name, Incarnation incarnation) {
    return new PeerIdentity(name, incarnation, new UUID(half(name), Salt.draw().low()));
  }

  /** Whether the address was drawn so; those of older daemons are random. */
  boolean hasOwnAddress() {
    return address.getMostSignificantBits() == half(name);
  }

  private static long half(NodeName name) {
    return BigEndian.longAt(Datagram.digest(name.value()), 0);
  }
}
