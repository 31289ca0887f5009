package ha.membership.links;

import java.nio.ByteBuffer;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/** Builds packets that a daemon's own sessions would not send. */
final class TestPackets {
  private TestPackets() {}

  /** Completes the packet whose header is in {@code packet}, and returns its length. */
  static int encrypt(byte[] packet, SecretKey key, byte type, byte[] body) throws Exception {
    byte[] nonce = new byte[12];
    BigEndian.putLong(nonce, 4, BigEndian.longAt(packet, PacketFormat.COUNTER));
    Cipher cipher = Sender.newCipher();
    cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce));
    cipher.updateAAD(packet, 0, PacketFormat.HEADER);
    byte[] plain = ByteBuffer.allocate(1 + body.length).put(type).put(body).array();
    return PacketFormat.HEADER
        + cipher.doFinal(plain, 0, plain.length, packet, PacketFormat.HEADER);
  }
}
