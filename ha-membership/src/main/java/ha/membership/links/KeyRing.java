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
 * The cluster's keys: the first one seals, all of them open. How a cluster gets another key without
 * an interruption is told by {@link KeyStore}.
 */
public final class KeyRing {
  /** Fewest bytes of a key. */
  public static final int SHORTEST_KEY = 32;

  private static final byte[] ID_INFO = BigEndian.utf8("ha links v1 key id");
  private static final byte[] SESSION_INFO = BigEndian.utf8("ha links v1 session");

  private final List<Key> keys;

  private KeyRing(List<Key> keys) {
    this.keys = List.copyOf(keys);
  }

  /**
   * Of secrets; the first one seals.
   *
   * @throws IllegalArgumentException if there are none, or one is weak or there twice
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

  /** Another key: 256 random bits as text. */
  public static byte[] draw() {
    byte[] random = new byte[SHORTEST_KEY];
    new SecureRandom().nextBytes(random);
    return BigEndian.utf8(Base64.getEncoder().encodeToString(random));
  }

  /** The names of the keys, the one that seals first. They travel in clear and tell nothing. */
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

  /** One key. Its id travels in clear and tells nothing about it. */
  static final class Key {
    final int id;
    private final SecretKeySpec secret;

    private Key(byte[] bytes) {
      requireStrong(bytes);
      secret = new SecretKeySpec(bytes, "Generic");
      id = BigEndian.intAt(derive(secret, new byte[0], ID_INFO, Integer.BYTES).getEncoded(), 0);
    }

    /** The key of the session that drew {@code salt}. */
    SecretKey session(Salt salt) {
      return derive(secret, salt.bytes(), SESSION_INFO, 32);
    }

    /** The key with which that session seals for one peer; it takes both secrets. */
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
      if (bytes.length < SHORTEST_KEY) {
        throw new IllegalArgumentException(
            "key has " + bytes.length + " bytes; at least " + SHORTEST_KEY + " are needed");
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
