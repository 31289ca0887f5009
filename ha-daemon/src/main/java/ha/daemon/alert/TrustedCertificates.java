package ha.daemon.alert;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** The CA certificates for HTTPS. The bundled Java runtime does not read those of the system. */
final class TrustedCertificates {
  private static final List<String> BUNDLES =
      List.of(
          "etc/ssl/certs/ca-certificates.crt", // Debian, Ubuntu
          "etc/pki/tls/certs/ca-bundle.crt", // RHEL, Fedora before 44
          "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // RHEL, Fedora
          "etc/ssl/ca-bundle.pem", // SUSE
          "etc/ssl/cert.pem"); // Alpine

  private TrustedCertificates() {}

  /** The bundle of the system whose root directory is {@code root}. */
  static Optional<Path> systemBundle(Path root) {
    return BUNDLES.stream().map(root::resolve).filter(Files::isRegularFile).findFirst();
  }

  /** Sockets that trust only the certificates in a PEM file. */
  static SSLSocketFactory sockets(Path file) throws DeliveryException {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context.getSocketFactory();
    } catch (IOException | GeneralSecurityException e) {
      throw DeliveryException.unreached("no certificates can be read from " + file + ": " + e);
    }
  }
}
