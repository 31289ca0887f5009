package ha.setup;

import ha.api.ServerCertificate;
import ha.setup.JoinMessage.Knock;
import ha.setup.JoinMessage.Refused;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLServerSocket;

/**
 * Lets servers in that know the code, one at a time, for a limited time. A wrong secret costs the
 * connection, and a few of them close the door. TLS 1.3 only: who learns the code later cannot read
 * what was said.
 */
public final class Door implements AutoCloseable {
  private static final int MOST_WRONG = 5;
  private static final Duration FIRST_WORD = Duration.ofSeconds(10);

  private final SSLServerSocket socket;
  private final JoinCode code;
  private final long end;
  private final SynchronousQueue<Applicant> applicants = new SynchronousQueue<>();
  private final AtomicInteger wrong = new AtomicInteger();

  private Door(SSLServerSocket socket, JoinCode code, Duration life) {
    this.socket = socket;
    this.code = code;
    this.end = System.nanoTime() + life.toNanos();
  }

  /**
   * Opens one.
   *
   * @param addresses of this machine, by which the other can reach it
   * @param port TCP; 0: any
   */
  public static Door open(List<InetAddress> addresses, int port, Duration life) throws IOException {
    ServerCertificate certificate = ServerCertificate.create("hactl init", Duration.ofDays(2));
    SSLServerSocket socket =
        (SSLServerSocket) certificate.context().getServerSocketFactory().createServerSocket(port);
    socket.setEnabledProtocols(new String[] {"TLSv1.3"});
    byte[] secret = new byte[JoinCode.SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    JoinCode code =
        new JoinCode(
            addresses.subList(0, Math.min(addresses.size(), JoinCode.MOST_ADDRESSES)),
            socket.getLocalPort(),
            JoinCode.fingerprint(certificate.certificate()),
            HexFormat.of().formatHex(secret));
    Door door = new Door(socket, code, life);
    Thread.ofVirtual().name("door").start(door::welcome);
    return door;
  }

  /** What opens it, for {@code hactl join}. */
  public String code() {
    return code.text();
  }

  /** Waits for the next server that knows the code; empty once the door is closed. */
  public Optional<Applicant> next() throws InterruptedException {
    while (!socket.isClosed() && System.nanoTime() < end) {
      Applicant applicant = applicants.poll(1, TimeUnit.SECONDS);
      if (applicant != null) {
        return Optional.of(applicant);
      }
    }
    close();
    return Optional.empty();
  }

  /** Whether it was closed because somebody guessed. */
  public boolean guessed() {
    return wrong.get() >= MOST_WRONG;
  }

  private void welcome() {
    while (!socket.isClosed()) {
      try {
        Socket visitor = socket.accept();
        if (socket.isClosed()) { // It came just then.
          visitor.close();
        } else {
          Thread.ofVirtual().start(() -> hear(visitor));
        }
      } catch (SocketException e) {
        close(); // By whoever opened it, as a rule.
      } catch (IOException e) {
        // That visitor has gone already.
      }
    }
  }

  private void hear(Socket visitor) {
    try {
      visitor.setSoTimeout((int) FIRST_WORD.toMillis()); // also for TLS's own greeting
      JoinConnection connection = new JoinConnection(visitor);
      Knock knock = connection.hear(Knock.class, FIRST_WORD);
      if (!isSecret(knock.secret())) {
        connection.close();
        if (wrong.incrementAndGet() >= MOST_WRONG) {
          close();
        }
        return;
      }
      Applicant applicant =
          new Applicant(knock.facts(), visitor.getInetAddress().getHostAddress(), connection);
      if (!applicants.offer(applicant, 1, TimeUnit.SECONDS)) {
        connection.say(
            new Refused(
                "another server is being let in", "wait until that is done, and try again"));
        connection.close();
      }
    } catch (SetupFailure | IOException | IllegalArgumentException e) {
      JoinConnection.close(visitor);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      JoinConnection.close(visitor);
    }
  }

  private boolean isSecret(String said) {
    return MessageDigest.isEqual(
        said.getBytes(StandardCharsets.US_ASCII),
        code.secret().getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() {
    JoinConnection.close(socket);
  }
}
