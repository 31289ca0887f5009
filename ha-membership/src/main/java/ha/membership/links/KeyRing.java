package ha.membership.links;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The cluster keys. The first key encrypts, and all keys decrypt. {@link KeyStore} describes key
 * rotation without downtime.
 */
public final class KeyRing {
  /** The minimum key length in bytes. */
  public static final int MIN_KEY = 32;

  private static final byte[] ID_INFO = BigEndian.utf8("ha links v1 key id");
  private static final byte[] SESSION_INFO = BigEndian.utf8("ha links v1 session");

  private final List<Key> keys;

  private KeyRing(List<Key> keys) {
    this.keys = List.copyOf(keys);
  }

  /**
   * Creates a ring that encrypts with the first secret.
   *
   * @throws IllegalArgumentException if there is no secret, or one is weak or duplicated
   */
  public static KeyRing of(byte[]... secrets) {
    if (secrets.length == 0) {
      throw new IllegalArgumentException("no key is given");
    }
    List<Key> keys = new ArrayList<>();
    for (byte[] secret : secrets) {
      Key key = new Key(secret);
      if (keys.stream().anyMatch(k -> k.id == key.id)) {
        throw new IllegalArgumentException("the same key is given twice");
      }
      keys.add(key);
    }
    return new KeyRing(keys);
  }

  /** Generates a key: 256 random bits in Base64. */
  public static byte[] draw() {
    byte[] random = new byte[MIN_KEY];
    new SecureRandom().nextBytes(random);
    return BigEndian.utf8(Base64.getEncoder().encodeToString(random));
  }

  /** The key IDs, starting with the encryption key. IDs are sent unencrypted and are not secret. */
  public List<String> names() {
    return keys.stream().map(key -> Integer.toHexString(key.id)).toList();
  }

  Key sealing() {
    return keys.getFirst();
  }

  @Nullable Key byId(int id) {
    for (Key key : keys) {
      if (key.id == id) {
        return key;
      }
    }
    return null;
  }

  @Override
  public String toString() {
    return "KeyRing of " + keys.size();
  }

  /** A cluster key. Its ID is sent unencrypted and does not reveal the key. */
  static final class Key {
    final int id;
    private final SecretKeySpec secret;

    private Key(byte[] bytes) {
      requireStrong(bytes);
      secret = new SecretKeySpec(bytes, "Generic");
      id = BigEndian.intAt(derive(secret, new byte[0], ID_INFO, Integer.BYTES).getEncoded(), 0);
    }

    /** Derives the session key for {@code salt}. */
    SecretKey session(Salt salt) {
      return derive(secret, salt.bytes(), SESSION_INFO, 32);
    }

    /** Derives the session key for one peer from both the cluster key and the pair secret. */
    SecretKey session(Salt salt, SecretKey pair, NodeKey from, NodeKey to) {
      byte[] info = BigEndian.utf8("ha links v1 pair " + from + " " + to);
      return derive(pair, session(salt).getEncoded(), info, 32);
    }

    private static SecretKey derive(SecretKey secret, byte[] salt, byte[] info, int length) {
      try {
        return KDF.getInstance("HKDF-SHA256")
            .deriveKey(
                "AES",
                HKDFParameterSpec.ofExtract()
                    .addIKM(secret)
                    .addSalt(salt)
                    .thenExpand(info, length));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("this Java lacks HKDF-SHA256, which Java 25 has", e);
      }
    }

    private static void requireStrong(byte[] bytes) {
      if (bytes.length < MIN_KEY) {
        throw new IllegalArgumentException(
            "key has " + bytes.length + " bytes; at least " + MIN_KEY + " are needed");
      }
      BitSet values = new BitSet(256);
      for (byte b : bytes) {
        values.set(b & 0xff);
      }
      if (values.cardinality() < 8) {
        throw new IllegalArgumentException(
            "the key is not random: it contains only a few different byte values");
      }
    }

    @Override
    public String toString() {
      return "Key " + Integer.toHexString(id);
    }
  }
}
