package ha.daemon.http;

import ha.api.ServerCertificate;
import ha.model.NodeName;
import ha.model.system.PrivateFiles;
import ha.model.system.SecretFile;
import ha.model.system.TextFile;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The web console's certificate and the host names for its links.
 *
 * @param own the file for the generated certificate, used if none is configured
 */
record ConsoleIdentity(NodeName node, NodeConfig.Console config, Path own) {
  /** Apple's systems refuse a certificate that lasts longer than 825 days. */
  private static final Duration LIFETIME = Duration.ofDays(800);

  private static final Duration RENEWED_BEFORE = Duration.ofDays(7);

  /** The type of a subject alternative name (RFC 5280, 4.2.1.6). */
  private static final Integer DNS_NAME = 2;

  /**
   * The certificate as it is on disk now.
   *
   * @throws IOException with the file name and a remedy
   */
  ServerCertificate certificate(List<String> links) throws IOException {
    if (config.certificate().isPresent()) {
      Path file = config.certificate().get();
      return read(file, config.key().orElse(file));
    }
    List<String> hosts =
        new ArrayList<>(List.of(node.value(), machine(), "localhost", "127.0.0.1"));
    hosts.addAll(links);
    Optional.of(config.address().getAddress())
        .filter(bound -> !bound.isAnyLocalAddress())
        .ifPresent(bound -> hosts.add(bound.getHostAddress()));
    Optional<ServerCertificate> former =
        Files.exists(own) ? Optional.of(read(own, own)) : Optional.empty();
    // A certificate that was created while the clock was ahead is not valid yet.
    Optional<ServerCertificate> valid =
        former.filter(kept ->
            !kept.certificate().getNotBefore().toInstant().isAfter(Instant.now())
                && Instant.now()
                    .plus(RENEWED_BEFORE)
                    .isBefore(kept.certificate().getNotAfter().toInstant()));
    if (valid.isPresent() && valid.get().covers(hosts)) {
      return valid.get();
    }
    // A change of these causes no renewal, because virtual IPs come and go.
    ownAddresses().forEach(address -> hosts.add(address.getHostAddress()));
    try {
      ServerCertificate made = ServerCertificate.create("had on " + node, LIFETIME, hosts, former);
      PrivateFiles.replaceForGood(own, made.pem().getBytes(StandardCharsets.US_ASCII));
      return made;
    } catch (IOException e) {
      return valid.orElseThrow(() -> e); // A missing name must not close the console.
    }
  }

  static ServerCertificate read(Path certificate, Path key) throws IOException {
    String where = key.equals(certificate) ? key.toString() : certificate + " with " + key;
    try {
      SecretFile.check(key);
      String chain = key.equals(certificate) ? "" : TextFile.readAny(certificate);
      return ServerCertificate.read(chain + "\n" + TextFile.readAny(key));
    } catch (SecretFile.Unusable e) {
      throw new IOException(e.getMessage(), e);
    } catch (NoSuchFileException e) {
      throw new IOException(e.getFile() + " does not exist (console-certificate)", e);
    } catch (IOException e) {
      throw new IOException(where + ": " + e.getMessage(), e);
    }
  }

  /** Uses the same format as browsers and openssl. */
  static String fingerprint(ServerCertificate shown) {
    return HexFormat.ofDelimiter(":")
        .withUpperCase()
        .formatHex(ServerCertificate.fingerprint(shown.certificate()));
  }

  /**
   * The hosts under which a browser may reach the console, most likely first.
   *
   * @param links this node's addresses, offered if only the host name is known otherwise
   * @throws IllegalArgumentException if {@code reachedAt} is not an IP address
   */
  List<String> hosts(ServerCertificate shown, Optional<String> reachedAt, List<String> links) {
    InetAddress bound = config.address().getAddress();
    Optional<InetAddress> address =
        bound.isAnyLocalAddress() ? reachedAt.map(InetAddress::ofLiteral) : Optional.of(bound);
    return name(shown)
        .or(() -> address.map(InetAddress::getHostAddress).map(ConsoleIdentity::inLink))
        .map(List::of)
        .orElseGet(() ->
            Stream.concat(Stream.of(machine()), links.stream().map(ConsoleIdentity::inLink))
                .toList());
  }

  /** All hosts under which a browser may reach the console: a name first, then the addresses. */
  List<String> allHosts(ServerCertificate shown) {
    InetAddress bound = config.address().getAddress();
    Optional<String> name =
        name(shown).or(() -> Optional.of(machine()).filter(_ -> bound.isAnyLocalAddress()));
    List<InetAddress> addresses = bound.isAnyLocalAddress() ? ownAddresses() : List.of(bound);
    // The zone of an IPv6 address, after "%", has a meaning only on this host.
    Stream<String> literals =
        addresses.stream().map(address -> inLink(address.getHostAddress().replaceFirst("%.*", "")));
    return Stream.concat(name.stream(), literals).distinct().toList();
  }

  private static List<InetAddress> ownAddresses() {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .sorted(Comparator.comparingInt(address -> address.getAddress().length))
          .toList();
    } catch (SocketException e) {
      return List.of();
    }
  }

  /** Only the names of a configured certificate are known to be in the DNS. */
  private Optional<String> name(ServerCertificate shown) {
    if (config.certificate().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Stream.ofNullable(shown.certificate().getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> DNS_NAME.equals(name.getFirst()))
          .map(name -> name.get(1).toString())
          .filter(name -> !name.contains("*"))
          .findFirst();
    } catch (CertificateParsingException e) {
      return Optional.empty();
    }
  }

  private static String inLink(String figures) {
    return figures.contains(":") ? "[" + figures + "]" : figures;
  }

  private String machine() {
    return HostName.read().map(HostName::value).orElse(node.value());
  }
}
