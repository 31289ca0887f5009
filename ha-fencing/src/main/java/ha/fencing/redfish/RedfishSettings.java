package ha.fencing.redfish;

import ha.fencing.redfish.https.CertificatePin;
import ha.fencing.redfish.https.HttpsOrigin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The configuration of a {@code redfish} device.
 *
 * @param passwordFile read for each operation
 * @param system the ID or path of the system; required if the BMC manages several
 * @param connectTimeout how long an unreachable BMC is retried
 * @param timeout of a power-off or power-on
 * @param settle how long the power must stay off
 */
public record RedfishSettings(
    HttpsOrigin origin,
    CertificatePin certificate,
    String user,
    Path passwordFile,
    Optional<String> system,
    Duration connectTimeout,
    Duration timeout,
    Duration settle) {
  /** Settings with the default times. */
  public static RedfishSettings of(
      HttpsOrigin origin,
      CertificatePin certificate,
      String user,
      Path passwordFile,
      Optional<String> system) {
    return new RedfishSettings(
        origin,
        certificate,
        user,
        passwordFile,
        system,
        Duration.ofSeconds(5),
        Duration.ofSeconds(30),
        Duration.ZERO);
  }
}
