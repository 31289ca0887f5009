package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.AlertMessage;
import ha.model.definition.AlertDefinition;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Mail servers that do not follow the protocol. */
class SmtpConnectionTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Optional<String> NONE = Optional.empty();

  private static void send(ServerSocket server, Duration timeout) throws Exception {
    MailServer address = new MailServer("127.0.0.1", server.getLocalPort(), MailTls.NONE);
    new Smtp(
            new AlertDefinition.BySmtp(List.of("a@example.test"), NONE, address, NONE, NONE, NONE),
            Path.of("/"))
        .deliver(
            new AlertMessage("a", "b", "night", AlertScene.ALICE, true, List.of(), List.of()),
            timeout);
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Repeats a text until the client closes the connection, which completes the result. */
  private static CompletableFuture<Void> repeat(ServerSocket server, String text, Duration pause) {
    return CompletableFuture.runAsync(
        () -> {
          try (Socket client = server.accept()) {
            while (true) {
              client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
              LockSupport.parkNanos(pause.toNanos());
            }
          } catch (IOException e) {
            // The client has closed the connection.
          }
        },
        Thread::startVirtualThread);
  }

  @Test
  void aClosedPortIsUnreachable() throws IOException {
    ServerSocket server = listen();
    server.close();
    assertThatThrownBy(() -> send(server, LONG))
        .hasMessageContainingAll("is unreachable: Connection refused", "firewall");
  }

  @Test
  void theTimeoutEndsAGreetingThatNeverEnds() throws IOException {
    try (ServerSocket server = listen()) {
      CompletableFuture<Void> closed = repeat(server, "220-wait\r\n", Duration.ofMillis(50));
      assertThatThrownBy(() -> send(server, Duration.ofSeconds(2)))
          .hasMessageContaining("did not respond within 2s");
      assertThat(closed).succeedsWithin(LONG);
    }
  }

  @Test
  void anEndlessResponseDoesNotFillTheMemory() throws IOException {
    try (ServerSocket server = listen()) {
      CompletableFuture<Void> closed =
          repeat(server, "220-x\r\n".repeat(1000), Duration.ofMillis(1));
      assertThatThrownBy(() -> send(server, LONG)).hasMessageContaining("the response is too long");
      assertThat(closed).succeedsWithin(LONG);
    }
  }

  @Test
  void anAnswerIsQuotedWithoutControlCharacters() throws IOException {
    try (ServerSocket server = listen()) {
      var _ = repeat(server, "554 go\u001b[2Jaway\r\n", Duration.ofMillis(50));
      assertThatThrownBy(() -> send(server, LONG))
          .hasMessageContaining("refused the connection: 554 go [2Jaway;");
    }
  }
}
