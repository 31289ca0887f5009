package ha.daemon.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts a secret for one daemon process, using X25519 (RFC 9180, DHKEM) and AES-GCM. Link
 * encryption is not enough for a key rotation, because someone who has the old cluster key and
 * records the traffic must not learn the new key.
 */
final class SecretEncryption {
  private static final String CURVE = "X25519";

  /** A fixed nonce is safe, because each message has its own key. */
  private static final GCMParameterSpec NONCE = new GCMParameterSpec(128, new byte[12]);

  private final KeyPair pair;

  SecretEncryption() {
    try {
      pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw lacking(e);
    }
  }

  /** This process's public key, in Base64. */
  String address() {
    return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
  }

  /**
   * Encrypts a secret for the process with that public key.
   *
   * @throws IllegalArgumentException if the key is invalid
   */
  static String seal(String address, byte[] secret) {
    try {
      byte[] encoded = Base64.getDecoder().decode(address);
      PublicKey to = KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(encoded));
      KEM.Encapsulated key = KEM.getInstance("DHKEM").newEncapsulator(to).encapsulate();
      byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key.key()).doFinal(secret);
      Base64.Encoder text = Base64.getEncoder();
      return text.encodeToString(key.encapsulation()) + "." + text.encodeToString(sealed);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("no letterbox: " + e.getMessage(), e);
    }
  }

  /**
   * Decrypts a secret.
   *
   * @throws IllegalArgumentException if it was not encrypted for this process
   */
  byte[] open(String letter) {
    int dot = letter.indexOf('.');
    Base64.Decoder text = Base64.getDecoder();
    byte[] encapsulated = text.decode(letter.substring(0, Math.max(0, dot)));
    byte[] sealed = text.decode(letter.substring(dot + 1).getBytes(StandardCharsets.US_ASCII));
    try {
      SecretKey key =
          KEM.getInstance("DHKEM").newDecapsulator(pair.getPrivate()).decapsulate(encapsulated);
      return cipher(Cipher.DECRYPT_MODE, key).doFinal(sealed);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException("the letter is for another process", e);
    }
  }

  private static Cipher cipher(int mode, SecretKey key) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new javax.crypto.spec.SecretKeySpec(key.getEncoded(), "AES"), NONCE);
    return cipher;
  }

  private static IllegalStateException lacking(GeneralSecurityException e) {
    return new IllegalStateException("this Java lacks " + CURVE + ", which Java 25 has", e);
  }
}
