package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ApiClient;
import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ConfigRevisions;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.Reply;
import ha.api.RequestLimits;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.definition.AccessRole;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that hold connections, send slowly, or cannot be identified. */
@Timeout(120)
final class ApiLimitsTest {
  private static final Duration NEVER = Duration.ofHours(1);

  @TempDir private Path directory;
  private final List<SocketChannel> held = new ArrayList<>();
  private @Nullable ApiServer server;
  private volatile Optional<AccessRole> role = Optional.of(AccessRole.OPERATOR);

  private void serve(SocketUsers users, Duration bodyTimeout) throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    var timeouts = new ApiHttpHandler.Timeouts(bodyTimeout, Duration.ofMillis(10), NEVER);
    server =
        ApiServer.start(
            socket(),
            users,
            threads -> new ApiHttpHandler(this::answer, _ -> role, timeouts, threads));
    server.admit(true);
  }

  @AfterEach
  void close() throws IOException {
    for (SocketChannel channel : held) {
      channel.close();
    }
    if (server != null) {
      server.close();
    }
  }

  private Path socket() {
    return directory.resolve("api.sock");
  }

  private CompletableFuture<ApiReply> answer(ApiCall call) {
    return CompletableFuture.completedFuture(
        role.isPresent()
            ? ApiReply.ok(new ConfigRevisions(0, List.of()))
            : ApiReply.failed(
                new ApiError(
                    Kind.DENIED,
                    call.user() + " has no role",
                    "",
                    "",
                    Optional.empty(),
                    List.of())));
  }

  private Reply<ConfigRevisions> ask() {
    return new ApiClient(socket(), Duration.ofSeconds(60))
        .call(Endpoints.CONFIG_REVISIONS, new Queries.All());
  }

  private SocketChannel connect() throws IOException {
    held.add(SocketChannel.open(UnixDomainSocketAddress.of(socket())));
    return held.getLast();
  }

  /** Announces a body, sends one byte of it, and reads until the server closes the connection. */
  private String responseToUnfinishedBody(long length) throws IOException {
    SocketChannel channel = connect();
    String request =
        "POST /v1/config/apply HTTP/1.1\r\nHost: had\r\nContent-Length: " + length + "\r\n\r\n{";
    channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
    return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
  }

  private static void assumeRoot() {
    Needs.root();
  }

  @Test
  @NeedsRoot
  void aUserWithTooManyConnectionsIsRefusedAndRootIsNot() throws Exception {
    assumeRoot();
    serve(new SocketUsers("alice"), NEVER);
    Reply<?> refused =
        ApiServerTest.asNobody(() -> {
          for (int i = 0; i < LimitedConnector.MAX_PER_USER; i++) {
            connect();
          }
          return ask();
        });

    assertThat(refused).asString().contains("this user has 128 open connections");
    assertThat(ask()).isInstanceOf(Reply.Done.class);
    held.getFirst().close();
    await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> ApiServerTest.asNobody(this::ask) instanceof Reply.Done);
  }

  @Test
  void aBurstOfNonblockingClientsCanConnect() throws Exception {
    serve(new SocketUsers("alice"), NEVER);
    // These connections are cheaper to open than to accept, so most of them wait in the queue.
    for (int i = 0; i < 500; i++) {
      held.add(SocketChannel.open(StandardProtocolFamily.UNIX));
      held.getLast().configureBlocking(false);
    }
    for (SocketChannel channel : held) {
      assertThat(channel.connect(UnixDomainSocketAddress.of(socket()))).isTrue();
    }
  }

  @Test
  @NeedsRoot
  void rootIsAnsweredWhileTheUserDirectoryHangs() throws Exception {
    assumeRoot();
    List<String> hanging = List.of("sh", "-c", "exec sleep 100");
    serve(new SocketUsers("alice", hanging, Duration.ofMillis(100)), NEVER);

    assertThat(ApiServerTest.asNobody(this::ask)).asString().contains("user directory");
    assertThat(ask()).isInstanceOf(Reply.Done.class);
  }

  @Test
  void aCallerWithoutARoleIsDeniedWithoutWaitingForTheBody() throws Exception {
    serve(new SocketUsers("alice"), NEVER);
    role = Optional.empty();

    assertThat(responseToUnfinishedBody(RequestLimits.LARGE_BYTES)).startsWith("HTTP/1.1 403");
    assertThat(responseToUnfinishedBody(RequestLimits.SMALL_BYTES))
        .startsWith("HTTP/1.1 403")
        .contains("has no role");
  }

  @Test
  void anOversizedBodyIsRefusedBeforeItArrives() throws Exception {
    serve(new SocketUsers("alice"), NEVER);

    assertThat(responseToUnfinishedBody(1L << 40))
        .startsWith("HTTP/1.1 400")
        .contains("longer than 8388608 bytes");
  }

  @Test
  void aLateBodyReleasesItsMemory() throws Exception {
    serve(new SocketUsers("alice"), Duration.ofMillis(100));

    for (int i = 0; i < 2; i++) {
      assertThat(responseToUnfinishedBody(RequestLimits.LARGE_BYTES))
          .startsWith("HTTP/1.1 400")
          .contains("did not arrive completely within 100 ms");
    }
  }
}
