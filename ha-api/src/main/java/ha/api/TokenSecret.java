package ha.api;

import ha.model.Sha256;
import ha.model.ledger.ApiToken;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The secret of an API token: {@code ha_}, 8 characters that identify the token, and 32 further
 * random characters (160 bits). It has only lowercase letters and digits, so that it can be typed
 * on a phone.
 */
public final class TokenSecret {
  /** The form of a secret, for messages. */
  public static final String FORM = "'ha_' and 40 lowercase letters or digits from 2 to 7";

  private static final String PREFIX = "ha_";
  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
  private static final int ID_LENGTH = 8;
  private static final int LENGTH = 40;
  private static final Pattern ID = Pattern.compile("[a-z2-7]{" + ID_LENGTH + "}");
  private static final Pattern WHOLE = Pattern.compile(PREFIX + "[a-z2-7]{" + LENGTH + "}");

  private final String text;

  private TokenSecret(String text) {
    this.text = text;
  }

  public static TokenSecret generate() {
    StringBuilder text = new StringBuilder(PREFIX);
    new SecureRandom()
        .ints(LENGTH, 0, ALPHABET.length())
        .forEach(index -> text.append(ALPHABET.charAt(index)));
    return new TokenSecret(text.toString());
  }

  /** Empty if the text does not have the form of a secret. */
  public static Optional<TokenSecret> of(String text) {
    return WHOLE.matcher(text).matches() ? Optional.of(new TokenSecret(text)) : Optional.empty();
  }

  /** Whether the text starts like a secret, even if it is mistyped. */
  public static boolean hasPrefix(String text) {
    return text.regionMatches(true, 0, PREFIX, 0, PREFIX.length());
  }

  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }

  /** The secret itself. */
  public String text() {
    return text;
  }

  public String id() {
    return text.substring(PREFIX.length(), PREFIX.length() + ID_LENGTH);
  }

  /** A fast hash is sufficient, because the secret is random and too long to be guessed. */
  public String hash() {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.US_ASCII)));
  }

  /** Compares in constant time. */
  public boolean matches(ApiToken token) {
    return MessageDigest.isEqual(
        hash().getBytes(StandardCharsets.US_ASCII),
        token.hash().getBytes(StandardCharsets.US_ASCII));
  }
}
