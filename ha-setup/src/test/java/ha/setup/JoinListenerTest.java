package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.setup.preflight.HostFacts;
import ha.setup.preflight.Machines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests which clients the join listener accepts, over loopback. */
class JoinListenerTest {
  private static final HostFacts BOB = Machines.of("bob");

  private static JoinListener open(Duration lifetime) throws Exception {
    return JoinListener.open(List.of(InetAddress.getLoopbackAddress()), 0, lifetime);
  }

  private static String with(String code, String fingerprint, String secret) {
    JoinCode known = JoinCode.parse(code);
    return new JoinCode(
            known.addresses(),
            known.port(),
            fingerprint.isEmpty() ? known.fingerprint() : fingerprint,
            secret.isEmpty() ? known.secret() : secret)
        .text();
  }

  @Test
  void secretIsNotSentToAServerWithAnotherCertificate() throws Exception {
    try (JoinListener door = open(Duration.ofMinutes(5))) {
      String forged = with(door.code(), "00".repeat(16), "");
      assertThatThrownBy(() -> JoinClient.knock(forged, BOB))
          .hasMessageContaining("did not create this code");
      assertThat(door.guessed()).isFalse();
    }
  }

  @Test
  void fiveWrongSecretsCloseTheListener() throws Exception {
    try (JoinListener door = open(Duration.ofMinutes(5))) {
      String guess = with(door.code(), "", "11".repeat(16));
      for (int i = 0; i < 5; i++) {
        assertThatThrownBy(() -> JoinClient.knock(guess, BOB)).hasMessageContaining("lost");
      }
      assertThat(door.next()).isEmpty();
      assertThat(door.guessed()).isTrue();
      assertThatThrownBy(() -> JoinClient.knock(door.code(), BOB))
          .hasMessageContaining("cannot connect to");
    }
  }

  @Test
  void onlyOneServerJoinsAtATime() throws Exception {
    try (JoinListener door = open(Duration.ofMinutes(5))) {
      CompletableFuture<JoinClient> first = CompletableFuture.supplyAsync(() -> knock(door.code()));
      JoinRequest guest = door.next().orElseThrow();
      assertThatThrownBy(() -> JoinClient.knock(door.code(), BOB))
          .hasMessageContaining("another server is currently joining");
      guest.connection().say(new JoinMessage.Known("web", BOB, "ha"));
      assertThat(first.join().host().cluster()).isEqualTo("web");
      // Closing a TLS socket waits for the other side, so both close at the same time.
      CompletableFuture<Void> closed = CompletableFuture.runAsync(guest::close);
      first.join().connection().close();
      closed.join();
    }
  }

  private static Socket connect(JoinListener door) throws IOException {
    Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), JoinCode.parse(door.code()).port());
    socket.setSoTimeout(60_000);
    return socket;
  }

  @Test
  void acceptsOnlyAFewConnectionsAndOnlyOnTheGivenAddresses() throws Exception {
    List<Socket> held = new ArrayList<>();
    Duration hour = Duration.ofHours(1);
    try (JoinListener door =
        JoinListener.open(List.of(InetAddress.getLoopbackAddress()), 0, hour, hour)) {
      for (int i = 0; i <= JoinListener.MAX_PENDING_PER_ADDRESS; i++) {
        held.add(connect(door));
      }
      assertThat(held.getLast().getInputStream().read()).isNegative();

      int port = JoinCode.parse(door.code()).port();
      try (ServerSocket other = new ServerSocket(port, 0, InetAddress.ofLiteral("127.0.0.2"))) {
        assertThat(other.isBound()).isTrue();
      }
    } finally {
      held.forEach(JoinConnection::close);
    }
  }

  @Test
  void sendingSlowlyDoesNotExtendTheDeadline() throws Exception {
    List<InetAddress> loopback = List.of(InetAddress.getLoopbackAddress());
    try (JoinListener door =
            JoinListener.open(loopback, 0, Duration.ofMinutes(5), Duration.ofMillis(200));
        Socket slow = connect(door)) {
      // The header of a TLS handshake record of 16,000 bytes.
      slow.getOutputStream().write(new byte[] {22, 3, 3, 0x3e, (byte) 0x80});
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 1000; i++) {
                  slow.getOutputStream().write(0);
                  LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                }
              })
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void aLongFirstMessageIsReadOnlyAfterTheSecret() throws Exception {
    HostFacts large = Machines.of("b".repeat(JoinConnection.MAX_BEFORE_SECRET));
    try (JoinListener door = open(Duration.ofMinutes(5))) {
      String guess = with(door.code(), "", "11".repeat(16));
      assertThatThrownBy(() -> JoinClient.knock(guess, large)).hasMessageContaining("lost");

      CompletableFuture<Void> refused =
          CompletableFuture.runAsync(() ->
              assertThatThrownBy(() -> JoinClient.knock(door.code(), large)).hasMessage("no"));
      JoinRequest guest = door.next().orElseThrow();
      guest.connection().say(new JoinMessage.Refused("no", ""));
      guest.close();
      refused.join();
    }
  }

  private static JoinClient knock(String code) {
    try {
      return JoinClient.knock(code, BOB);
    } catch (ha.setup.SetupFailure e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void closesWhenItExpires() throws Exception {
    try (JoinListener door = open(Duration.ofMillis(10))) {
      assertThat(door.next()).isEmpty();
      assertThatThrownBy(() -> JoinClient.knock(door.code(), BOB))
          .hasMessageContaining("cannot connect to");
    }
  }

  @Test
  void mistypedCodeIsReported() throws Exception {
    try (JoinListener door = open(Duration.ofMinutes(5))) {
      String code = door.code();
      assertThat(code).matches("[0-9a-z]+");
      assertThat(JoinCode.parse(code.toUpperCase(java.util.Locale.ROOT)).text()).isEqualTo(code);
      char last = code.charAt(code.length() - 1);
      String wrong = code.substring(0, code.length() - 1) + (last == '1' ? '2' : '1');
      assertThatThrownBy(() -> JoinCode.parse(wrong)).hasMessageContaining("incomplete");
      assertThatThrownBy(() -> JoinCode.parse("")).hasMessageContaining("letters and digits");
    }
  }
}
