package ha.api;

import ha.model.Sha256;
import ha.model.system.FileTree;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A private key with its certificate chain. */
public final class ServerCertificate {
  private static final String ALIAS = "server";
  private static final String KEY = "PRIVATE KEY";
  private static final String CERTIFICATE = "CERTIFICATE";

  /** RFC 7468. */
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN (?<label>[A-Z ]+)-----(?<content>[^-]*)-----END \\k<label>-----");

  private final PrivateKey key;
  private final List<X509Certificate> chain;

  private ServerCertificate(PrivateKey key, List<X509Certificate> chain) {
    this.key = key;
    this.chain = List.copyOf(chain);
  }

  /**
   * Creates a self-signed certificate, which takes a second or two. Runs {@code keytool}, because
   * Java has no API for signing certificates. The keystore password is passed in a file.
   *
   * @param name may contain letters, digits, spaces and {@code ._-}
   */
  public static ServerCertificate create(String name, Duration lifetime) throws IOException {
    return create(name, lifetime, List.of(), Optional.empty());
  }

  /**
   * Creates a certificate for these host names and IP addresses.
   *
   * @param former provides the key, which clients may have pinned
   */
  public static ServerCertificate create(
      String name, Duration lifetime, List<String> hosts, Optional<ServerCertificate> former)
      throws IOException {
    Path directory =
        Files.createTempDirectory(
            "ha-certificate",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Path store = directory.resolve("store");
    Path password = directory.resolve("password");
    try {
      byte[] random = new byte[32];
      new SecureRandom().nextBytes(random);
      String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
      Files.writeString(password, secret);
      List<String> action =
          new ArrayList<>(
              former.isPresent()
                  ? List.of("-selfcert")
                  : List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
      if (former.isPresent()) {
        try (OutputStream out = Files.newOutputStream(store)) {
          former.get().keyStore(secret.toCharArray()).store(out, secret.toCharArray());
        }
      }
      if (!alternativeNames(hosts).isEmpty()) {
        action.addAll(
            List.of("-ext", "SubjectAlternativeName=" + String.join(",", alternativeNames(hosts))));
      }
      runKeytool(action, name, lifetime, store, password);
      KeyStore keys = KeyStore.getInstance(store.toFile(), secret.toCharArray());
      return new ServerCertificate(
          (PrivateKey) keys.getKey(ALIAS, secret.toCharArray()),
          List.of((X509Certificate) keys.getCertificate(ALIAS)));
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot create a certificate: " + e.getMessage(), e);
    } finally {
      FileTree.delete(directory);
    }
  }

  /** Whether it names all of these hosts that a certificate can name. */
  public boolean covers(List<String> hosts) {
    try {
      Collection<List<?>> names =
          Objects.requireNonNullElse(certificate().getSubjectAlternativeNames(), List.of());
      return alternativeNames(names.stream().map(name -> name.get(1).toString()).toList())
          .containsAll(alternativeNames(hosts));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  private static Set<String> alternativeNames(List<String> hosts) {
    Set<String> names = new LinkedHashSet<>();
    for (String host : hosts) {
      try {
        names.add("ip:" + InetAddress.ofLiteral(host.replaceFirst("%.*", "")).getHostAddress());
      } catch (IllegalArgumentException e) {
        if (host.matches("(?i)[a-z0-9][a-z0-9-]*(\\.[a-z0-9][a-z0-9-]*)*")) {
          names.add("dns:" + host);
        }
      }
    }
    return names;
  }

  private static void runKeytool(
      List<String> action, String name, Duration lifetime, Path store, Path password)
      throws IOException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1", // Cheapest for a short-lived JVM.
            "-J-XX:+UseSerialGC",
            "-alias",
            ALIAS,
            "-dname",
            "CN=" + name,
            "-ext",
            "ExtendedKeyUsage=serverAuth",
            "-validity",
            Long.toString(lifetime.toDays()),
            "-storetype",
            "PKCS12",
            "-keystore",
            store.toString(),
            "-storepass:file",
            password.toString());
    Process keytool =
        new ProcessBuilder(Stream.concat(command.stream(), action.stream()).toList())
            .redirectErrorStream(true)
            .start();
    keytool.getOutputStream().close();
    String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (keytool.waitFor() != 0) {
        throw new IOException("keytool did not create a certificate: " + said.strip());
      }
    } catch (InterruptedException e) {
      keytool.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /**
   * Parses PEM text. The server's certificate must precede its issuers. The key may be anywhere.
   *
   * @throws IOException with the problem and a fix, but without the file name
   */
  public static ServerCertificate read(String pem) throws IOException {
    try {
      List<X509Certificate> chain = new ArrayList<>();
      for (byte[] encoded : parts(pem, CERTIFICATE)) {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
      }
      List<byte[]> keys = parts(pem, KEY);
      if (chain.isEmpty()) {
        throw new IOException("there is no certificate; expected PEM with BEGIN " + CERTIFICATE);
      } else if (keys.isEmpty()) {
        throw new IOException(
            "no unencrypted private key was found; expected PEM with BEGIN "
                + KEY
                + ", the format that 'openssl pkey -in FILE' writes");
      }
      return new ServerCertificate(keyOf(chain.getFirst(), keys.getFirst()), chain);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException("the certificate or key cannot be read as PEM: " + e.getMessage(), e);
    }
  }

  private static List<byte[]> parts(String pem, String label) {
    return PEM.matcher(pem)
        .results()
        .filter(part -> part.group("label").equals(label))
        .map(part -> Base64.getMimeDecoder().decode(part.group("content")))
        .toList();
  }

  /**
   * Verifies that the key matches, because browsers would otherwise fail without a useful error.
   */
  private static PrivateKey keyOf(X509Certificate certificate, byte[] encoded) throws IOException {
    String kind = certificate.getPublicKey().getAlgorithm();
    if (!kind.equals("EC") && !kind.equals("RSA")) {
      throw new IOException(
          "the certificate's key type is " + kind + "; browsers accept only EC or RSA");
    }
    IOException other = new IOException("the key does not match the first certificate");
    try {
      PrivateKey key =
          KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      Signature signature =
          Signature.getInstance(kind.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      if (signature.verify(signed)) {
        return key;
      }
    } catch (GeneralSecurityException e) {
      other.initCause(e);
    }
    throw other;
  }

  /** The key and the chain in PEM format. The result is secret. */
  public String pem() {
    return part(KEY, key.getEncoded()) + publicPem();
  }

  /** The chain in PEM format. */
  public String publicPem() {
    return chain.stream().map(one -> part(CERTIFICATE, encoded(one))).collect(Collectors.joining());
  }

  private static String part(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  /** The leaf certificate. */
  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /** For the server's side of TLS. */
  public SSLContext context() throws IOException {
    try {
      char[] none = {};
      KeyManagerFactory managers =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      managers.init(keyStore(none), none);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(managers.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificate cannot be used for TLS: " + e.getMessage(), e);
    }
  }

  private KeyStore keyStore(char[] password) throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, password);
    keys.setKeyEntry(ALIAS, key, password, chain.toArray(Certificate[]::new));
    return keys;
  }

  /** The SHA-256 fingerprint of a certificate. */
  public static byte[] fingerprint(Certificate certificate) {
    return Sha256.of(encoded(certificate));
  }

  private static byte[] encoded(Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("a certificate that was read cannot be written", e);
    }
  }
}
