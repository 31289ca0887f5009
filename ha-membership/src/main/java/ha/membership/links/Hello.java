package ha.membership.links;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jgroups.util.UUID;

/**
 * The handshake packet. Each process sends a random challenge, and accepts the other's packets only
 * after the challenge is echoed. Replayed traffic cannot contain the challenge.
 *
 * @param answer whether the sender wants a reply, because its handshake is incomplete
 * @param challenge the sender's challenge for the receiver
 * @param echo the latest challenge that the sender got from the receiver
 * @param echoOf the receiver's session in which that challenge arrived
 * @param known the receiver's session that the sender currently accepts
 */
record Hello(
    String cluster,
    PeerIdentity sender,
    boolean answer,
    Salt challenge,
    Salt echo,
    Salt echoOf,
    Salt known) {
  static final int MAX_NAME = 200;
  private static final int FIXED = 1 + 4 * Salt.BYTES + 8 + 16 + 2;

  byte[] encode() {
    byte[] name = BigEndian.utf8(sender.name().value());
    byte[] clusterName = BigEndian.utf8(cluster);
    ByteBuffer out = ByteBuffer.allocate(FIXED + name.length + clusterName.length);
    out.put((byte) (answer ? 1 : 0));
    for (Salt salt : new Salt[] {challenge, echo, echoOf, known}) {
      out.putLong(salt.high()).putLong(salt.low());
    }
    out.putLong(sender.incarnation().number());
    UUID address = sender.address();
    out.putLong(address.getMostSignificantBits()).putLong(address.getLeastSignificantBits());
    out.put((byte) name.length).put(name);
    out.put((byte) clusterName.length).put(clusterName);
    return out.array();
  }

  /** Decodes an authenticated body; empty if it is malformed. */
  static Optional<Hello> decode(byte[] bytes, int offset, int length) {
    ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
    try {
      boolean answer = in.get() != 0;
      Salt challenge = salt(in);
      Salt echo = salt(in);
      Salt echoOf = salt(in);
      Salt known = salt(in);
      Incarnation incarnation = new Incarnation(in.getLong());
      UUID address = new UUID(in.getLong(), in.getLong());
      PeerIdentity sender = new PeerIdentity(new NodeName(name(in)), incarnation, address);
      Hello hello = new Hello(name(in), sender, answer, challenge, echo, echoOf, known);
      return in.hasRemaining() ? Optional.empty() : Optional.of(hello);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Salt salt(ByteBuffer in) {
    return new Salt(in.getLong(), in.getLong());
  }

  private static String name(ByteBuffer in) {
    byte[] bytes = new byte[in.get() & 0xff];
    if (bytes.length == 0 || bytes.length > MAX_NAME) {
      throw new IllegalArgumentException("no name has " + bytes.length + " bytes");
    }
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
