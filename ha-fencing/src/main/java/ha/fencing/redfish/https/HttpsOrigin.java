package ha.fencing.redfish.https;

import ha.fencing.device.Cause;
import ha.fencing.device.HostResolver;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of an HTTPS server.
 *
 * @param host a name, or an IP address without brackets
 */
public record HttpsOrigin(String host, int port) {
  public static final int DEFAULT_PORT = 443;

  public HttpsOrigin {
    host = HostResolver.withoutBrackets(host);
  }

  /** Reads {@code HOST} or {@code HOST:PORT}. */
  public static Optional<HttpsOrigin> parse(String text) {
    Matcher parts = Pattern.compile("([^:]+|\\[.+]):(\\d{1,5})").matcher(text);
    HttpsOrigin origin =
        parts.matches()
            ? new HttpsOrigin(parts.group(1), Integer.parseInt(parts.group(2)))
            : new HttpsOrigin(text, DEFAULT_PORT);
    return Optional.of(origin).filter(o -> o.hasValidHost() && o.port > 0 && o.port <= 0xffff);
  }

  /** False if the host is neither a name nor an address, for example a URL. */
  public boolean hasValidHost() {
    return host.matches("[\\w.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*(%[\\w.-]+)?");
  }

  /**
   * The request target for a link or a redirect.
   *
   * @throws RedfishFailure if the link is invalid or leads to another server
   */
  public String target(String link) throws RedfishFailure {
    URI uri;
    try {
      uri = new URI(link);
    } catch (URISyntaxException e) {
      throw new RedfishFailure(Cause.FAILED, "the BMC returned an invalid link");
    }
    String authority = uri.getRawAuthority();
    boolean sameServer =
        authority == null
            || authority.equalsIgnoreCase(toString())
            || authority.equalsIgnoreCase(this + ":" + port);
    if (!sameServer || (uri.isAbsolute() && !"https".equalsIgnoreCase(uri.getScheme()))) {
      throw new RedfishFailure(
          Cause.BAD_CONFIGURATION,
          "the BMC refers to another server (%.100s), and such links are not followed; set 'address' and 'port' to those of the BMC itself"
              .formatted(link));
    }
    if (uri.isOpaque() || !uri.getRawPath().startsWith("/")) {
      throw new RedfishFailure(Cause.FAILED, "the BMC's response lacks a required Redfish link");
    }
    return uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
  }

  /** The value of the {@code Host} header. */
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host)
        + (port == DEFAULT_PORT ? "" : ":" + port);
  }
}
