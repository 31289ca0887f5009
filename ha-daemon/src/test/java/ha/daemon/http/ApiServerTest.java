package ha.daemon.http;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.api.ApiClient;
import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyRequest;
import ha.api.ConfigRevisions;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.Queries;
import ha.api.Reply;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.posix.SystemCall;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApiServerTest {
  private static final ApiReply NOTHING =
      new ApiReply(200, Json.text(new ConfigRevisions(0, List.of())));

  @TempDir private Path directory;
  private final Queue<ApiCall> calls = new ConcurrentLinkedQueue<>();

  private ApiServer serve(Function<ApiCall, CompletableFuture<ApiReply>> loop) throws IOException {
    return ApiServer.start(
        directory.resolve("api.sock"),
        new SocketUsers("alice"),
        threads ->
            new ApiHttpHandler(
                call -> {
                  calls.add(call);
                  return loop.apply(call);
                },
                Duration.ofMillis(200),
                threads));
  }

  private static CompletableFuture<ApiReply> answering(ApiCall call) {
    return CompletableFuture.completedFuture(
        call.path().startsWith("/v1/")
            ? NOTHING
            : ApiReply.failed(
                new ApiError(
                    Kind.NOT_FOUND, "no such endpoint", "", "", Optional.empty(), List.of())));
  }

  private <Q extends Record, A> Reply<A> ask(Endpoint<Q, A> endpoint, Q request) {
    return new ApiClient(directory.resolve("api.sock"), Duration.ofSeconds(30))
        .call(endpoint, request);
  }

  private static Kind kind(Reply<?> reply) {
    assertThat(reply).isInstanceOf(Reply.Failed.class);
    ApiError error = ((Reply.Failed<?>) reply).error();
    return error.kind();
  }

  @Test
  void passesTheCallOnWithItsCallerAndAnswers() throws Exception {
    try (ApiServer server = serve(ApiServerTest::answering)) {
      var reply = ask(Endpoints.CONFIG_REVISIONS, new Queries.All());

      assertThat(server).isNotNull();
      assertThat(reply).isInstanceOf(Reply.Done.class);
      assertThat(calls)
          .singleElement()
          .satisfies(call -> {
            assertThat(call.method()).isEqualTo("GET");
            assertThat(call.path()).isEqualTo("/v1/config/revisions");
            assertThat(call.author()).isEqualTo(System.getProperty("user.name") + "@alice");
          });
    }
  }

  /** With one of the two prefixes, a chunk of the response ends within a surrogate pair. */
  @Test
  void sendsALargeAnswerUnchanged() throws Exception {
    for (String prefix : List.of("", "x")) {
      String reason = prefix + "😀".repeat(100_000);
      var answer =
          new ConfigRevisions(
              1, List.of(new ConfigRevisions.ConfigRevision(1, Instant.EPOCH, "root", reason)));
      ApiReply reply = new ApiReply(200, Json.text(answer));
      try (ApiServer _ = serve(_ -> CompletableFuture.completedFuture(reply))) {
        assertThat(ask(Endpoints.CONFIG_REVISIONS, new Queries.All()))
            .isEqualTo(new Reply.Done<>(answer));
      }
    }
  }

  @Test
  void onlyItsOwnerMayUseTheSocket() throws Exception {
    try (ApiServer server = serve(ApiServerTest::answering)) {
      assertThat(server).isNotNull();
      assertThat(
              PosixFilePermissions.toString(
                  Files.getPosixFilePermissions(directory.resolve("api.sock"))))
          .isEqualTo("rw-------");
    }
    assertThat(directory.resolve("api.sock")).doesNotExist();
  }

  /** The kernel records the user ID of the connecting thread. */
  static <T> T asNobody(Callable<T> what) throws Exception {
    CompletableFuture<T> done = new CompletableFuture<>();
    Thread.ofPlatform()
        .start(() -> {
          try {
            long setresuid = System.getProperty("os.arch").equals("aarch64") ? 147 : 117;
            SystemCall.ofBytes("syscall", JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG)
                .call(setresuid, -1L, 65534L, -1L);
            done.complete(what.call());
          } catch (Throwable e) {
            done.completeExceptionally(e);
          }
        })
        .join();
    return done.get();
  }

  @Test
  @NeedsRoot
  void othersAreAdmittedWithTheirGroups() throws Exception {
    Needs.root();
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    try (ApiServer server = serve(ApiServerTest::answering)) {
      Callable<Reply<?>> asking = () -> ask(Endpoints.CONFIG_REVISIONS, new Queries.All());
      assertThat(kind(asNobody(asking))).isEqualTo(Kind.DENIED);

      server.admit(true);

      assertThat(asNobody(asking)).isInstanceOf(Reply.Done.class);
      assertThat(calls)
          .singleElement()
          .satisfies(call -> {
            assertThat(call.author()).isEqualTo("nobody@alice");
            assertThat(call.groups()).contains(List.of("nogroup"));
          });
    }
  }

  @Test
  void replacesAStaleSocketFile() throws Exception {
    Files.createFile(directory.resolve("api.sock"));
    try (ApiServer server = serve(ApiServerTest::answering)) {
      assertThat(server).isNotNull();
      assertThat(ask(Endpoints.CONFIG_REVISIONS, new Queries.All())).isInstanceOf(Reply.Done.class);
    }
  }

  @Test
  void refusesABodyThatIsTooLong() throws Exception {
    try (ApiServer server = serve(ApiServerTest::answering)) {
      assertThat(server).isNotNull();
      var request = new ApplyRequest("big.yaml", "x".repeat(9 << 20), true, Optional.empty(), "");

      assertThat(kind(ask(Endpoints.APPLY, request))).isEqualTo(Kind.USAGE);
      assertThat(calls).isEmpty();
    }
  }

  @Test
  void unknownPathIsNotFound() throws Exception {
    try (ApiServer server = serve(ApiServerTest::answering)) {
      assertThat(server).isNotNull();
      var unknown =
          new Endpoint<>(
              Endpoint.Method.GET, "/v2/none", Queries.All.class, ConfigRevisions.class, "");

      assertThat(kind(ask(unknown, new Queries.All()))).isEqualTo(Kind.NOT_FOUND);
    }
  }

  @Test
  void unansweredCallTimesOutAndIsCanceled() throws Exception {
    CompletableFuture<ApiReply> never = new CompletableFuture<>();
    try (ApiServer server = serve(call -> never)) {
      assertThat(server).isNotNull();
      assertThat(kind(ask(Endpoints.CONFIG_REVISIONS, new Queries.All())))
          .isEqualTo(Kind.TIMED_OUT);
      assertThat(never).isCancelled();
    }
  }

  @Test
  void exceptionInTheLoopIsAnInternalError() throws Exception {
    try (ApiServer server =
        serve(call -> CompletableFuture.failedFuture(new IllegalStateException("bug")))) {
      assertThat(server).isNotNull();
      assertThat(kind(ask(Endpoints.CONFIG_REVISIONS, new Queries.All()))).isEqualTo(Kind.INTERNAL);
    }
  }

  /** DRBD's fence-peer handler uses this socket, and must not wait behind other clients. */
  @Test
  void longPollsDoNotBlockOtherClients() throws Exception {
    CompletableFuture<ApiReply> news = new CompletableFuture<>();
    try (ApiServer server =
            ApiServer.start(
                directory.resolve("api.sock"),
                "alice",
                call -> {
                  calls.add(call);
                  return call.path().equals(Endpoints.PROGRESS.path())
                      ? news.copy()
                      : answering(call);
                });
        ExecutorService clients = Executors.newCachedThreadPool()) {
      assertThat(server).isNotNull();
      var progress = new Queries.OfProgress(Optional.empty(), Optional.of(Duration.ofSeconds(20)));
      List<Future<Reply<ProgressPage>>> waiting = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        waiting.add(clients.submit(() -> ask(Endpoints.PROGRESS, progress)));
      }
      await().atMost(Duration.ofSeconds(60)).until(() -> calls.size() == 60);

      assertThat(ask(Endpoints.CONFIG_REVISIONS, new Queries.All())).isInstanceOf(Reply.Done.class);
      assertThat(waiting).noneMatch(Future::isDone);

      news.complete(ApiReply.ok(new ProgressPage("1.1", false, true, List.of())));
      for (Future<Reply<ProgressPage>> one : waiting) {
        assertThat(one.get()).isInstanceOf(Reply.Done.class);
      }
    }
  }

  @Test
  void pathThatIsTooLongIsExplained() {
    Path far = directory.resolve("x".repeat(120)).resolve("api.sock");

    assertThatThrownBy(() -> ApiServer.start(far, "alice", ApiServerTest::answering))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("107 at most")
        .hasMessageContaining("choose a shorter 'socket'");
  }

  @Test
  void missingDirectoryIsExplained() {
    assertThatThrownBy(() ->
            ApiServer.start(directory.resolve("none/api.sock"), "alice", ApiServerTest::answering))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no directory");
  }
}
