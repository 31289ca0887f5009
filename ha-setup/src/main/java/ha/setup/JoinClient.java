package ha.setup;

import ha.fencing.redfish.https.PinTrustManager;
import ha.setup.JoinMessage.Knock;
import ha.setup.JoinMessage.Known;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * The joining server's side of the connection.
 *
 * @param host the listening server's description of itself
 */
record JoinClient(Known host, JoinConnection connection) {
  private static final Duration CONNECT = Duration.ofSeconds(4);
  private static final Duration ANSWER = Duration.ofSeconds(20);

  /**
   * Connects to the server in the join code, verifies its certificate, and sends the secret.
   *
   * @throws IllegalArgumentException with a message for the user if the code is invalid
   */
  static JoinClient knock(String code, HostFacts facts) throws SetupFailure {
    return knock(code, facts, false);
  }

  static JoinClient knock(String code, HostFacts facts, boolean witness) throws SetupFailure {
    JoinCode known = JoinCode.parse(code);
    JoinConnection connection = connect(known);
    try {
      Knock knock =
          new Knock(known.secret(), facts, witness ? Optional.of(true) : Optional.empty());
      return new JoinClient(connection.ask(knock, Known.class, ANSWER), connection);
    } catch (SetupFailure e) {
      connection.close();
      throw e;
    }
  }

  private static JoinConnection connect(JoinCode code) throws SetupFailure {
    List<String> failures = new ArrayList<>();
    for (InetAddress address : code.addresses()) {
      Socket plain = new Socket();
      try {
        plain.connect(new InetSocketAddress(address, code.port()), (int) CONNECT.toMillis());
        plain.setSoTimeout((int) ANSWER.toMillis());
        SSLSocket socket =
            (SSLSocket)
                context(code.fingerprint())
                    .getSocketFactory()
                    .createSocket(plain, address.getHostAddress(), code.port(), true);
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        socket.startHandshake();
        return new JoinConnection(socket);
      } catch (IOException | GeneralSecurityException e) {
        JoinConnection.close(plain);
        if (e.getCause() instanceof CertificateException) {
          throw new SetupFailure(
              SetupCode.JOIN_CODE_INVALID,
              "the server at " + address.getHostAddress() + " did not create this code",
              "use the code that hactl init currently shows on that server");
        }
        failures.add(address.getHostAddress());
      }
    }
    throw new SetupFailure(
        SetupCode.JOIN_CONNECTION_FAILED,
        "cannot connect to " + String.join(" or ", failures),
        "check that hactl init is still waiting on that server, and that its firewall lets TCP port"
            + " "
            + code.port()
            + " through");
  }

  private static SSLContext context(String fingerprint) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    // A join code has room only for the start of the SHA-256 fingerprint.
    TrustManager pinned = new PinTrustManager(pin -> pin.hex().startsWith(fingerprint));
    context.init(null, new TrustManager[] {pinned}, null);
    return context;
  }
}
