package ha.daemon.alert;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies {@code http_proxy}, {@code https_proxy} and {@code no_proxy}, which Java ignores. */
final class ProxySettings {
  private static final Pattern PROXY_URL =
      Pattern.compile(
          "(?i)(?:http://|(?!\\w+://))(?:(?<user>[^:]*)(?::(?<password>.*))?@)?"
              + "(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/?");

  /** A proxy would connect to itself. */
  private static final Set<String> LOCAL = Set.of("localhost", "127.0.0.1", "::1");

  private static final int MAX_PORT = 65_535;

  static {
    // Java reads this once, when HTTP is first used. That may be earlier, so bin/had sets it too.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private final Map<String, String> environment;

  /** An HTTP proxy. Its text form leaves out the login. */
  record HttpProxy(String host, int port, Optional<PasswordAuthentication> login) {
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  ProxySettings(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Empty for a direct connection, and if Java's own proxy properties are set. */
  Optional<HttpProxy> proxyFor(URL url) throws DeliveryException {
    String name = url.getProtocol() + "_proxy";
    Optional<String> value = variable(name);
    if (value.isEmpty()
        || System.getProperty(url.getProtocol() + ".proxyHost") != null
        || isExcluded(url)) {
      return Optional.empty();
    }
    Matcher proxy = PROXY_URL.matcher(value.get());
    int port = proxy.matches() ? Integer.parseInt(group(proxy, "port").orElse("80")) : 0;
    if (port < 1 || port > MAX_PORT) {
      throw DeliveryException.unreached(
          name
              + " in the daemon's environment does not have the form"
              + " http://[USER:PASSWORD@]HOST:PORT");
    }
    char[] password = decoded(group(proxy, "password").orElse("")).toCharArray();
    return Optional.of(
        new HttpProxy(
            proxy.group("host"),
            port,
            group(proxy, "user").map(user -> new PasswordAuthentication(decoded(user), password))));
  }

  /** Prepares a connection, but does not connect yet. */
  static HttpURLConnection open(URL url, Optional<HttpProxy> via) throws IOException {
    if (via.isEmpty()) {
      return (HttpURLConnection) url.openConnection();
    }
    HttpProxy proxy = via.get();
    InetSocketAddress address = InetSocketAddress.createUnresolved(proxy.host(), proxy.port());
    HttpURLConnection connection =
        (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
    proxy
        .login()
        .ifPresent(login -> {
          if (url.getProtocol().equals("https")) {
            // A header would go through the tunnel, to the service.
            connection.setAuthenticator(new TunnelLogin(login));
          } else {
            String pair = login.getUserName() + ":" + new String(login.getPassword());
            connection.setRequestProperty(
                "Proxy-Authorization",
                "Basic "
                    + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
          }
        });
    return connection;
  }

  private Optional<String> variable(String name) {
    return Stream.of(name, name.toUpperCase(Locale.ROOT))
        .map(spelling -> environment.getOrDefault(spelling, "").strip())
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  private boolean isExcluded(URL url) {
    String host = url.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]|\\.$", "");
    String port = ":" + (url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
    String list = variable("no_proxy").orElse("").toLowerCase(Locale.ROOT);
    return LOCAL.contains(host)
        || Arrays.stream(list.split("[,\\s]+"))
            .map(entry -> entry.replaceAll("[\\[\\]]|^\\*?\\.|\\.$", ""))
            .anyMatch(entry ->
                entry.equals("*")
                    || matches(entry, host)
                    || matches(entry, host + port)
                    || isInNetwork(host, entry));
  }

  private static boolean matches(String entry, String host) {
    return host.equals(entry) || host.endsWith("." + entry);
  }

  private static boolean isInNetwork(String host, String network) {
    String[] parts = network.split("/", 2);
    try {
      byte[] address = InetAddress.ofLiteral(host).getAddress();
      byte[] prefix = InetAddress.ofLiteral(parts[0]).getAddress();
      int hostBits = parts.length == 1 ? 0 : prefix.length * Byte.SIZE - Integer.parseInt(parts[1]);
      return address.length == prefix.length
          && new BigInteger(1, address).xor(new BigInteger(1, prefix)).bitLength() <= hostBits;
    } catch (IllegalArgumentException e) {
      return false; // One of them is a name.
    }
  }

  private static Optional<String> group(Matcher matcher, String name) {
    return Optional.ofNullable(matcher.group(name));
  }

  /** Decodes %XX. A plus sign and a stray percent sign stay as they are. */
  private static String decoded(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** Answers the proxy once. Java would repeat a wrong password 20 times and lock the account. */
  private static final class TunnelLogin extends Authenticator {
    private final PasswordAuthentication login;
    private boolean used;

    TunnelLogin(PasswordAuthentication login) {
      this.login = login;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (used || getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      used = true;
      return login;
    }
  }
}
