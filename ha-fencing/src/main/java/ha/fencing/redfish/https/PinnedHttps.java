package ha.fencing.redfish.https;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.HostResolver;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * Sends requests to one server. Each request has its own connection, because several BMCs fail on
 * persistent connections. Use an instance for one operation on one thread: it resumes TLS sessions,
 * which would hide a renewed certificate from a later check.
 */
public final class PinnedHttps {
  /** Below {@link ha.model.Turns#LATENESS}, because TCP retransmits a command for this long. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  private final HttpsOrigin origin;
  private final Optional<CertificatePin> pin;
  private final Duration connectTimeout;
  private final SSLContext context;
  private Optional<InetSocketAddress> address = Optional.empty();
  private Optional<CertificatePin> presented = Optional.empty();

  /** Does not connect yet. */
  public PinnedHttps(HttpsOrigin origin, CertificatePin pin, Duration connectTimeout) {
    this(origin, Optional.of(pin), connectTimeout);
  }

  private PinnedHttps(HttpsOrigin origin, Optional<CertificatePin> pin, Duration connectTimeout) {
    this.origin = origin;
    this.pin = pin;
    this.connectTimeout = connectTimeout;
    try {
      context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[] {new PinTrustManager(this::trusts)}, null);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has TLS", e);
    }
  }

  private boolean trusts(CertificatePin certificate) {
    presented = Optional.of(certificate);
    return presented.equals(pin);
  }

  /** Reads the fingerprint of a server's certificate. Sends no request. */
  public static CertificatePin certificateOf(HttpsOrigin origin, Duration timeout)
      throws RedfishFailure {
    PinnedHttps https = new PinnedHttps(origin, Optional.empty(), timeout);
    Deadline deadline = Deadline.after(timeout);
    try (DeadlineSocket socket = new DeadlineSocket(deadline)) {
      https.connect(socket, https.address(deadline)).close();
    } catch (IOException e) {
      // Without a pin, the handshake always fails after the certificate has arrived.
      if (https.presented.isEmpty()) {
        throw https.notConnected(e);
      }
    }
    return https.presented.orElseThrow();
  }

  /**
   * Sends a request at most once.
   *
   * @param wanted queried after the handshake, immediately before the request is sent; may block
   * @throws RedfishFailure whose reason {@link Cause#mayHaveActed} only if the request was sent
   */
  public HttpMessage exchange(HttpMessage request, Deadline deadline, BooleanSupplier wanted)
      throws RedfishFailure {
    InetSocketAddress server = address(deadline);
    boolean sent = false;
    try (DeadlineSocket socket = new DeadlineSocket(deadline.atMost(connectTimeout))) {
      SSLSocket tls = connect(socket, server);
      if (!wanted.getAsBoolean() || Thread.currentThread().isInterrupted()) {
        throw new RedfishFailure(Cause.CANCELLED, FenceResult.unwanted().detail());
      }
      if (deadline.passed()) {
        throw new SocketTimeoutException("timed out");
      }
      socket.setDeadline(deadline.atMost(RESPONSE_TIMEOUT));
      // After a normal close, the kernel would keep retransmitting a power-off for minutes.
      socket.setSoLinger(true, 0);
      sent = true;
      request.writeTo(tls.getOutputStream());
      HttpMessage response =
          HttpMessage.readResponse(new BufferedInputStream(tls.getInputStream()));
      finish(tls);
      return response;
    } catch (ProtocolException e) {
      throw new RedfishFailure(
          Cause.FAILED, "invalid response from " + origin + ": " + e.getMessage());
    } catch (IOException e) {
      throw sent
          ? new RedfishFailure(Cause.TIMEOUT, "no response from " + origin + ": " + e.getMessage())
          : notConnected(e);
    }
  }

  private static void finish(SSLSocket tls) {
    try {
      tls.setSoLinger(false, 0);
      tls.shutdownOutput();
    } catch (IOException e) {
      // The response is complete, and the server has closed the connection first.
    }
  }

  private SSLSocket connect(DeadlineSocket socket, InetSocketAddress server) throws IOException {
    socket.setTcpNoDelay(true);
    socket.connect(server, socket.remainingMillis());
    SSLSocket tls =
        (SSLSocket)
            context.getSocketFactory().createSocket(socket, origin.host(), origin.port(), true);
    tls.startHandshake();
    return tls;
  }

  private InetSocketAddress address(Deadline deadline) throws RedfishFailure {
    try {
      if (address.isEmpty()) {
        address = HostResolver.resolve(origin.host(), origin.port(), deadline);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RedfishFailure(Cause.CANCELLED, "interrupted");
    }
    return address.orElseThrow(() ->
        new RedfishFailure(
            Cause.UNREACHABLE, "host name '" + origin.host() + "' could not be resolved"));
  }

  private RedfishFailure notConnected(IOException e) {
    if (presented.isPresent() && !presented.equals(pin)) {
      return new RedfishFailure(
          Cause.CERTIFICATE, "the BMC's certificate has changed to " + presented.get());
    }
    // A BMC that is restarting drops connections during the handshake, which is no TLS problem.
    if (e instanceof SSLException
        && !(e.getCause() instanceof IOException)
        && e.getSuppressed().length == 0) {
      return new RedfishFailure(
          Cause.CIPHER,
          ("the TLS handshake with %s failed (%s); check the port, and enable TLS 1.2 or later on"
                  + " the BMC with an ECDHE or DHE key exchange; if the BMC offers only the RSA key"
                  + " exchange, use the agent 'ipmi'")
              .formatted(origin, e.getMessage()));
    }
    return new RedfishFailure(
        Cause.UNREACHABLE, "cannot connect to " + origin + " over HTTPS: " + e.getMessage());
  }
}
