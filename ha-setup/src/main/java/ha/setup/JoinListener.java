package ha.setup;

import ha.api.ServerCertificate;
import ha.setup.JoinMessage.Knock;
import ha.setup.JoinMessage.Refused;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Accepts servers that present the join code, one at a time and for a limited time. A wrong secret
 * closes the connection, and several wrong secrets close the listener. Only TLS 1.3 is allowed, so
 * a code that leaks later cannot decrypt recorded traffic.
 */
public final class JoinListener implements AutoCloseable {
  private static final int MAX_WRONG_CODES = 5;

  /** For the TLS handshake and the first message together. */
  private static final Duration AUTHENTICATION_TIMEOUT = Duration.ofSeconds(10);

  // Connections that have not presented the secret yet.
  static final int MAX_PENDING_PER_ADDRESS = 4;
  private static final int MAX_PENDING = 32;

  private static final Pattern SECRET_FIELD = Pattern.compile("\"secret\":\"([^\"]*)\"");

  private final List<ServerSocket> listeners;
  private final SSLSocketFactory tls;
  private final JoinCode code;
  private final long end;
  private final Duration timeout;
  private final SynchronousQueue<JoinRequest> applicants = new SynchronousQueue<>();
  private final AtomicInteger wrong = new AtomicInteger();
  private final Set<Socket> pending = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  private JoinListener(
      List<ServerSocket> listeners,
      SSLSocketFactory tls,
      JoinCode code,
      Duration lifetime,
      Duration timeout) {
    this.listeners = listeners;
    this.tls = tls;
    this.code = code;
    this.end = System.nanoTime() + lifetime.toNanos();
    this.timeout = timeout;
  }

  /**
   * Opens a listener.
   *
   * @param addresses the only local addresses to listen on
   * @param port the TCP port, or 0 for any
   */
  public static JoinListener open(List<InetAddress> addresses, int port, Duration lifetime)
      throws IOException {
    return open(addresses, port, lifetime, AUTHENTICATION_TIMEOUT);
  }

  /**
   * Like {@link #open(List, int, Duration)}, but with a custom timeout for presenting the secret.
   */
  static JoinListener open(
      List<InetAddress> addresses, int port, Duration lifetime, Duration timeout)
      throws IOException {
    ServerCertificate certificate = ServerCertificate.create("hactl init", Duration.ofDays(2));
    SSLSocketFactory tls = certificate.context().getSocketFactory();
    List<ServerSocket> listeners = listen(addresses, port);
    byte[] secret = new byte[JoinCode.SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    JoinCode code =
        new JoinCode(
            addresses.subList(0, Math.min(addresses.size(), JoinCode.MAX_ADDRESSES)),
            listeners.getFirst().getLocalPort(),
            JoinCode.fingerprint(certificate.certificate()),
            HexFormat.of().formatHex(secret));
    JoinListener door = new JoinListener(listeners, tls, code, lifetime, timeout);
    listeners.forEach(
        listener -> Thread.ofVirtual().name("door").start(() -> door.welcome(listener)));
    return door;
  }

  /** Skips an address that is not configured, because its link may be down. */
  private static List<ServerSocket> listen(List<InetAddress> addresses, int port)
      throws IOException {
    List<ServerSocket> listeners = new ArrayList<>();
    try {
      for (InetAddress address : new LinkedHashSet<>(addresses)) {
        if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
          int same = listeners.isEmpty() ? port : listeners.getFirst().getLocalPort();
          listeners.add(new ServerSocket(same, 0, address));
        }
      }
    } catch (IOException e) {
      listeners.forEach(JoinConnection::close);
      throw e;
    }
    if (listeners.isEmpty()) {
      throw new IOException("this server has none of the link addresses " + addresses);
    }
    return listeners;
  }

  /** The code for {@code hactl join}. */
  public String code() {
    return code.text();
  }

  /** Waits for the next server that knows the code; empty once the listener is closed. */
  public Optional<JoinRequest> next() throws InterruptedException {
    while (!closed && System.nanoTime() < end) {
      JoinRequest applicant = applicants.poll(1, TimeUnit.SECONDS);
      if (applicant != null) {
        return Optional.of(applicant);
      }
    }
    close();
    return Optional.empty();
  }

  /** True if too many wrong secrets have closed the listener. */
  public boolean guessed() {
    return wrong.get() >= MAX_WRONG_CODES;
  }

  private void welcome(ServerSocket listener) {
    while (!closed) {
      try {
        Socket visitor = listener.accept();
        if (!closed && admit(visitor)) {
          Thread.ofVirtual().start(() -> hear(visitor));
        } else {
          visitor.close();
        }
      } catch (SocketException e) {
        close(); // Normally, the owner has closed the listener.
      } catch (IOException e) {
        // The client has already disconnected.
      }
    }
  }

  private synchronized boolean admit(Socket visitor) {
    long fromThere =
        pending.stream().filter(s -> s.getInetAddress().equals(visitor.getInetAddress())).count();
    return fromThere < MAX_PENDING_PER_ADDRESS
        && pending.size() < MAX_PENDING
        && pending.add(visitor);
  }

  /** A read timeout would restart with each byte, so a timer closes the socket instead. */
  private void closeIfStillPending(Socket visitor) {
    CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> {
          if (pending.remove(visitor)) {
            JoinConnection.close(visitor);
          }
        });
  }

  private void hear(Socket visitor) {
    closeIfStillPending(visitor);
    try {
      SSLSocket encrypted = (SSLSocket) tls.createSocket(visitor, null, true);
      encrypted.setEnabledProtocols(new String[] {"TLSv1.3"});
      JoinConnection connection = new JoinConnection(encrypted);
      JoinMessage first = connection.receive(timeout, this::startsWithSecret);
      if (!pending.remove(visitor) || !(first instanceof Knock knock) || !accepts(knock.secret())) {
        connection.close();
        return;
      }
      JoinRequest applicant =
          new JoinRequest(
              knock.facts(),
              knock.witness().orElse(false),
              visitor.getInetAddress().getHostAddress(),
              connection);
      if (!applicants.offer(applicant, 1, TimeUnit.SECONDS)) {
        connection.say(
            new Refused(
                "another server is currently joining",
                "wait until that server has finished, and try again"));
        connection.close();
      }
    } catch (SetupFailure | IOException | IllegalArgumentException e) {
      JoinConnection.close(visitor);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      JoinConnection.close(visitor);
    } finally {
      pending.remove(visitor);
    }
  }

  /** The first message of a server with hundreds of interfaces is long. Its secret comes first. */
  private boolean startsWithSecret(String start) {
    Matcher field = SECRET_FIELD.matcher(start);
    return field.find() && accepts(field.group(1));
  }

  /** Counts a wrong secret. */
  private boolean accepts(@Nullable String secret) {
    boolean correct =
        secret != null
            && MessageDigest.isEqual(
                secret.getBytes(StandardCharsets.US_ASCII),
                code.secret().getBytes(StandardCharsets.US_ASCII));
    if (!correct && wrong.incrementAndGet() >= MAX_WRONG_CODES) {
      close();
    }
    return correct;
  }

  @Override
  public void close() {
    closed = true;
    listeners.forEach(JoinConnection::close);
  }
}
