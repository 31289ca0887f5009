package ha.membership.links;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.KeyAgreement;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** A node's private key, which never leaves the node. It is used to derive the pair secrets. */
public final class PrivateNodeKey {
  /** The file name in the state directory. The file is neither replicated nor backed up. */
  public static final String FILE = "node-key";

  private static final String CURVE = "X25519";

  /** The base point of RFC 7748, section 4.1. */
  private static final BigInteger BASE = BigInteger.valueOf(9);

  private final PrivateKey secret;
  private final NodeKey shown;

  private PrivateNodeKey(byte[] scalar) {
    try {
      secret =
          KeyFactory.getInstance(CURVE)
              .generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar));
      shown = NodeKey.of(times(secret, BASE));
    } catch (GeneralSecurityException e) {
      throw lacking(e);
    }
  }

  /**
   * Creates a key from 32 random bytes.
   *
   * @throws IllegalArgumentException if the array has another length
   */
  public static PrivateNodeKey of(byte[] scalar) {
    if (scalar.length != NodeKey.BYTES) {
      throw new IllegalArgumentException(scalar.length + " bytes, not " + NodeKey.BYTES);
    }
    return new PrivateNodeKey(scalar);
  }

  /**
   * Reads the key file, or creates it with a new key and mode 0600.
   *
   * @throws LinksException if the file is not private, is damaged, or cannot be written
   */
  public static PrivateNodeKey readOrMake(Path file) throws LinksException {
    try {
      if (!Files.exists(file)) {
        KeyFile.replace(file, KeyRing.draw());
      }
      return of(Base64.getDecoder().decode(KeyFile.read(file)));
    } catch (IllegalArgumentException e) {
      throw new LinksException(
          "key file "
              + file
              + " is damaged; delete it and start the daemon. Then run hactl status on another"
              + " node, which shows how to accept the new key",
          e);
    }
  }

  /** The public key. */
  public NodeKey shown() {
    return shown;
  }

  /**
   * Computes the secret shared with the owner of {@code other}, in about a millisecond. Returns
   * empty for a point of small order, which would make the secret predictable.
   */
  public Optional<SecretKey> with(NodeKey other) {
    byte[] little = other.bytes();
    byte[] big = new byte[little.length];
    for (int i = 0; i < big.length; i++) {
      big[i] = little[big.length - 1 - i];
    }
    big[0] &= 0x7f;
    try {
      return Optional.of(new SecretKeySpec(times(secret, new BigInteger(1, big)), "Generic"));
    } catch (InvalidKeyException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw lacking(e);
    }
  }

  private static byte[] times(PrivateKey scalar, BigInteger point) throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
    agreement.init(scalar);
    agreement.doPhase(
        KeyFactory.getInstance(CURVE)
            .generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, point)),
        true);
    return agreement.generateSecret();
  }

  private static IllegalStateException lacking(GeneralSecurityException e) {
    return new IllegalStateException("this Java lacks " + CURVE + ", which Java 25 has", e);
  }

  @Override
  public String toString() {
    return "private half of " + shown;
  }
}
