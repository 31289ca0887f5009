package ha.daemon.alert;

import ha.model.definition.MailServer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * The socket of an {@link SmtpSession}. The library's own socket could not be closed at the
 * deadline, and would read an endless response into the daemon's memory.
 */
final class SmtpConnection {
  private static final int MAX_RECEIVED_BYTES = 256 << 10;

  private final MailServer server;
  private final Duration timeout;
  private volatile Socket socket = new LimitedSocket();
  private boolean closed;

  SmtpConnection(MailServer server, Duration timeout) {
    this.server = server;
    this.timeout = timeout;
  }

  /** Tries each address of the server, because a host may have no route for IPv6 or IPv4. */
  void open() throws IOException {
    InetAddress[] addresses = InetAddress.getAllByName(server.host());
    int millis = Math.toIntExact(timeout.toMillis() / Math.min(addresses.length, 3));
    for (int i = 0; ; i++) {
      // The library verifies the certificate against this name, which must not come from DNS.
      InetAddress named = InetAddress.getByAddress(server.host(), addresses[i].getAddress());
      try {
        renewed().connect(new InetSocketAddress(named, server.port()), millis);
        return;
      } catch (IOException e) {
        if (i == addresses.length - 1) {
          throw e;
        }
      }
    }
  }

  private synchronized Socket renewed() throws IOException {
    if (closed) {
      throw new SocketException("the deadline has passed");
    }
    socket.close();
    socket = new LimitedSocket();
    return socket;
  }

  Socket plain() {
    return socket;
  }

  /** Starts TLS, and verifies the certificate and its name. */
  Socket encrypted(SSLSocketFactory factory) throws IOException {
    SSLSocket secure = (SSLSocket) factory.createSocket(socket, server.host(), server.port(), true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("LDAPS"); // As the library does for STARTTLS.
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  /** This end of the connection, as an argument of EHLO (RFC 5321, section 4.1.3). */
  String localAddressLiteral() {
    InetAddress own = socket.getLocalAddress();
    String prefix = own instanceof Inet6Address ? "IPv6:" : "";
    return "[" + prefix + own.getHostAddress().replaceFirst("%.*", "") + "]";
  }

  /** Ends any operation on the socket. Any thread may call it. */
  synchronized void close() {
    closed = true;
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable in either case.
    }
  }

  private static final class LimitedSocket extends Socket {
    private int received;

    LimitedSocket() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
          if (received > MAX_RECEIVED_BYTES) {
            throw new SocketException("the response is too long");
          }
          int count = super.read(buffer, offset, length);
          received += Math.max(count, 0);
          return count;
        }
      };
    }
  }
}
