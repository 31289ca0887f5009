package ha.membership.links;

/** Callbacks from {@link Wire} to the layer above. They run on the wire's thread. */
interface WireEvents {
  /** Receives a heartbeat. The callee may keep the payload. */
  void beat(PeerIdentity from, byte[] payload);

  /** Receives a packet for JGroups. The array is reused after the call. */
  void stack(Peer from, byte[] data, int offset, int length);

  /** A new process, or a new session of a known process, has completed the handshake. */
  void proven(PeerIdentity process);

  /** See {@link PeerHint}. */
  void hint(PeerHint hint);

  /** Called five times per second. */
  void tick(long nowNanos);
}
