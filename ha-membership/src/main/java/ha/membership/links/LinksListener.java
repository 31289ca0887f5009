package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;

/**
 * Receives incoming data. The methods are called concurrently on the I/O threads and must not
 * block. The listener may keep the payload arrays.
 */
public interface LinksListener {
  /** Receives a heartbeat. Heartbeats may be lost or reordered, but are never duplicated. */
  void beat(NodeName from, Incarnation incarnation, byte[] payload);

  /** Receives a complete message, in the order of sending. */
  void message(NodeName from, Incarnation incarnation, byte[] payload);

  /** Receives an observation about a peer, which must not be treated as proof. */
  void hint(PeerHint hint);
}
