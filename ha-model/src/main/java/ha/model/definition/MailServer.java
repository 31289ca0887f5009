package ha.model.definition;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of an SMTP server, and the encryption of connections to it.
 *
 * @param host a name or an IP address, without brackets
 */
public record MailServer(String host, int port, MailTls tls) {
  /** The accepted form of an address, for messages. */
  public static final String EXPECTED = "HOST or HOST:PORT, with an IPv6 address in brackets";

  private static final int SUBMISSION_PORT = 587;
  private static final int IMPLICIT_TLS_PORT = 465;
  private static final int RELAY_PORT = 25;
  private static final Pattern ADDRESS =
      Pattern.compile("(?:(\\w[\\w.-]{0,252})|\\[([\\p{XDigit}:.]{2,45})])(?::([1-9]\\d{0,4}))?");

  /** How a connection is encrypted (RFC 8314). Both kinds of TLS verify the certificate. */
  public enum MailTls {
    /** The connection must switch to TLS before the login. */
    STARTTLS,
    /** The connection starts with TLS. */
    IMPLICIT,
    /** No encryption, and therefore no login. */
    NONE
  }

  /**
   * Empty if the address is malformed.
   *
   * @param tls if absent, it depends on the port
   */
  public static Optional<MailServer> parse(String address, Optional<MailTls> tls) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int port =
        parts.group(3) != null
            ? Integer.parseInt(parts.group(3))
            : switch (tls.orElse(MailTls.STARTTLS)) {
              case STARTTLS -> SUBMISSION_PORT;
              case IMPLICIT -> IMPLICIT_TLS_PORT;
              case NONE -> RELAY_PORT;
            };
    String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
    return port > 65_535
        ? Optional.empty()
        : Optional.of(new MailServer(host, port, tls.orElse(defaultTls(port))));
  }

  /** The encryption for a port, unless the configuration sets one. */
  public static MailTls defaultTls(int port) {
    return port == IMPLICIT_TLS_PORT ? MailTls.IMPLICIT : MailTls.STARTTLS;
  }

  /** The host and the port, as {@link #parse} reads them. */
  public String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
