package ha.daemon.alert;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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

/**
 * The CA certificates for HTTPS and SMTP. The bundled Java runtime does not read those of the
 * system.
 *
 * @param file a PEM file
 * @param pem the content of a PEM file that is not stored yet
 */
record TrustedCertificates(Optional<Path> file, Optional<String> pem) {
  private static final List<String> BUNDLES =
      List.of(
          "etc/ssl/certs/ca-certificates.crt", // Debian, Ubuntu
          "etc/pki/tls/certs/ca-bundle.crt", // RHEL, Fedora before 44
          "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // RHEL, Fedora
          "etc/ssl/ca-bundle.pem", // SUSE
          "etc/ssl/cert.pem"); // Alpine

  /** The certificates in the configured file, or else those of the system. */
  static TrustedCertificates of(Optional<Path> configured) {
    return new TrustedCertificates(
        configured.or(() -> systemBundle(Path.of("/"))), Optional.empty());
  }

  static TrustedCertificates ofText(String pem) {
    return new TrustedCertificates(Optional.empty(), Optional.of(pem));
  }

  /** The bundle of the system whose root directory is {@code root}. */
  static Optional<Path> systemBundle(Path root) {
    return BUNDLES.stream().map(root::resolve).filter(Files::isRegularFile).findFirst();
  }

  /** The origin of the certificates, for messages. */
  String source() {
    return pem.isPresent()
        ? "the given file"
        : file.map(Path::toString)
            .orElse("Java's built-in list, because the system has no CA bundle");
  }

  /** Sockets that trust only these certificates. */
  SSLSocketFactory sockets() throws DeliveryException {
    if (file.isEmpty() && pem.isEmpty()) {
      return (SSLSocketFactory) SSLSocketFactory.getDefault();
    }
    try (InputStream in =
        pem.isPresent()
            ? new ByteArrayInputStream(pem.get().getBytes(StandardCharsets.UTF_8))
            : Files.newInputStream(file.orElseThrow())) {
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
      throw DeliveryException.unreached("no certificates can be read from " + source() + ": " + e);
    }
  }
}
