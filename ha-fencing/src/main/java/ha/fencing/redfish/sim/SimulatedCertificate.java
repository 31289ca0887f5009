package ha.fencing.redfish.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.redfish.https.CertificatePin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * A new self-signed certificate that has already expired, as on many BMCs. It is encoded here (RFC
 * 5280, version 1), because the JDK's only way to sign one is a keytool process.
 */
record SimulatedCertificate(SSLContext context, CertificatePin pin) {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int UTC_TIME = 0x17;
  private static final int SEQUENCE = 0x30;
  private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";

  static SimulatedCertificate create() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      KeyPair keys = generator.generateKeyPair();
      byte[] encoded = sign(keys);
      X509Certificate[] chain = {
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(encoded))
      };
      // PKCS12 would spend most of the time on encrypting the key.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry("bmc", keys.getPrivate(), new char[0], chain);
      KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
      managers.init(store, new char[0]);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), new TrustManager[0], null);
      return new SimulatedCertificate(context, CertificatePin.of(encoded));
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("cannot create a certificate", e);
    }
  }

  private static byte[] sign(KeyPair keys) throws GeneralSecurityException {
    byte[] algorithm = HexFormat.of().parseHex(ECDSA_WITH_SHA256);
    byte[] name = new X500Principal("CN=bmc").getEncoded();
    byte[] time = der(UTC_TIME, "000101000000Z".getBytes(UTF_8));
    byte[] content =
        der(
            SEQUENCE,
            der(INTEGER, new byte[] {1}),
            algorithm,
            name,
            der(SEQUENCE, time, time),
            name,
            keys.getPublic().getEncoded());
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    return der(SEQUENCE, content, algorithm, der(BIT_STRING, new byte[1], signature.sign()));
  }

  private static byte[] der(int tag, byte[]... parts) {
    int length = Stream.of(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
