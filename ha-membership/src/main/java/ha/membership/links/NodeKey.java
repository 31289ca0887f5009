package ha.membership.links;

import java.util.Base64;

/**
 * A node's public key (X25519, RFC 7748). It is displayed for administrators to compare.
 *
 * @param text 32 bytes in Base64 without padding
 */
public record NodeKey(String text) {
  static final int BYTES = 32;

  public NodeKey {
    if (!text.matches("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a node key; expected 43 characters, as printed by hactl key show");
    }
  }

  static NodeKey of(byte[] bytes) {
    return new NodeKey(Base64.getEncoder().withoutPadding().encodeToString(bytes));
  }

  byte[] bytes() {
    return Base64.getDecoder().decode(text);
  }

  @Override
  public String toString() {
    return text;
  }
}
