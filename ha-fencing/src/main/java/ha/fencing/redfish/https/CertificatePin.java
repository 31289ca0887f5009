package ha.fencing.redfish.https;

import ha.model.Sha256;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * The SHA-256 fingerprint of a certificate.
 *
 * @param hex 64 lowercase digits
 */
public record CertificatePin(String hex) {
  /** Accepts either case, colons between the digits, and the prefix {@code sha256:}. */
  public static Optional<CertificatePin> parse(String text) {
    String hex =
        text.strip().toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "").replace(":", "");
    return Optional.of(hex).filter(h -> h.matches("[0-9a-f]{64}")).map(CertificatePin::new);
  }

  /** The fingerprint of a certificate in DER encoding. */
  public static CertificatePin of(byte[] certificate) {
    return new CertificatePin(HexFormat.of().formatHex(Sha256.of(certificate)));
  }

  @Override
  public String toString() {
    return "sha256:" + hex;
  }
}
