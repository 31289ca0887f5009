package ha.daemon.http;

import ha.api.ApiError;
import ha.api.AuditEntry;
import ha.api.AuditEntry.Result;
import ha.api.AuditPage;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.QueryString;
import ha.core.api.AuditAction;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The audit log of changes and refused requests on this node's listeners. It is local, so it needs
 * no quorum and refusals do not grow the replicated log.
 *
 * <p>Every cluster change is written to one file. Events that any user can trigger go to a second
 * file and are rate-limited. Thread-safe; callers never wait for the disk.
 */
public final class Audit implements AutoCloseable {
  /** The logger that repeats each entry in the log of the daemon. */
  public static final String LOGGER = "audit";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);

  /** The limit per user, result and {@link #WINDOW}. Further entries are only counted. */
  static final int MAX_ATTEMPTS = 20;

  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final Duration FAREWELL = Duration.ofSeconds(1);
  private static final long LARGEST_FILE_BYTES = 1 << 20;
  private static final int LONGEST_TEXT = 300;

  private final NodeName node;
  private final Function<ApiCall, Optional<AccessRole>> roles;
  private final InstantSource clock;
  private final AuditFile changes;
  private final AuditFile attempts;
  private final Map<Source, Flood> floods = new HashMap<>();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("audit").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private record Source(String user, Result result) {}

  /** The number of entries in the current window, and the last one. */
  private record Flood(int count, AuditEntry last) {}

  /**
   * Stores the log in {@code directory}, which is created on the first write.
   *
   * @param roles returns a caller's role
   */
  public Audit(
      Path directory,
      NodeName node,
      Function<ApiCall, Optional<AccessRole>> roles,
      InstantSource clock) {
    this.node = node;
    this.roles = roles;
    this.clock = clock;
    this.changes = new AuditFile(directory.resolve("changes"), LARGEST_FILE_BYTES);
    this.attempts = new AuditFile(directory.resolve("attempts"), LARGEST_FILE_BYTES);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Has {@code loop} answer a call, and records it if it has an effect or is refused. */
  public CompletableFuture<ApiReply> watched(
      ApiCall call, Function<ApiCall, CompletableFuture<ApiReply>> loop) {
    AuditAction action = Routes.audit(call);
    Optional<AccessRole> role = roles.apply(call);
    BiConsumer<Result, String> note =
        (result, detail) -> {
          AuditEntry entry = entry(call.user(), call.browser(), role, action, result, detail);
          if (result == Result.ALLOWED && action.effect() == AuditAction.Effect.CHANGE) {
            thread.execute(() -> write(changes, entry));
          } else {
            attempted(entry);
          }
        };
    CompletableFuture<ApiReply> answer = loop.apply(call);
    // Keep this work off the loop's thread.
    CompletableFuture<ApiReply> noted =
        answer.thenCompose(reply ->
            action.effect() != AuditAction.Effect.NONE || result(reply) == Result.REFUSED
                ? CompletableFuture.runAsync(() -> note.accept(result(reply), detail(reply)))
                    .thenApply(_ -> reply)
                : CompletableFuture.completedFuture(reply));
    var _ =
        noted.whenComplete((_, failure) -> {
          if (failure != null
              && answer.cancel(false)
              && action.effect() != AuditAction.Effect.NONE) {
            note.accept(Result.FAILED, "no response; the request may have been carried out");
          }
        });
    return noted;
  }

  private static Result result(ApiReply reply) {
    return reply.succeeded()
        ? Result.ALLOWED
        : reply.status() == ApiError.Kind.DENIED.httpStatus() ? Result.REFUSED : Result.FAILED;
  }

  private static String detail(ApiReply reply) {
    return reply.succeeded() ? "" : Json.read(reply.body(), ApiError.class).message();
  }

  /** Records a request that a listener handled or refused without the loop. */
  public void atTheDoor(ApiCall call, String what, Optional<String> refusal) {
    Result result = refusal.isPresent() ? Result.REFUSED : Result.ALLOWED;
    attempted(entry(call, what, result, refusal.orElse("")));
  }

  /** Records a change that a listener has made without the loop. It is never rate-limited. */
  void recordChange(ApiCall call, String what, String detail) {
    AuditEntry entry = entry(call, what, Result.ALLOWED, detail);
    thread.execute(() -> write(changes, entry));
  }

  /** Records an error that a listener has returned without the loop. */
  void recordFailure(ApiCall call, String what, ApiReply reply) {
    attempted(entry(call, what, result(reply), detail(reply)));
  }

  private AuditEntry entry(ApiCall call, String what, Result result, String detail) {
    AuditAction action = new AuditAction(what, "", AuditAction.Effect.NONE);
    return entry(call.user(), call.browser(), roles.apply(call), action, result, detail);
  }

  private AuditEntry entry(
      String user,
      Optional<String> browser,
      Optional<AccessRole> role,
      AuditAction action,
      Result result,
      String detail) {
    return new AuditEntry(
        clock.instant(),
        node,
        user,
        browser,
        role,
        plain(action.what()),
        plain(action.reason()),
        result,
        plain(detail));
  }

  /** Sanitizes text from callers, so that it cannot fill the disk or forge a log line. */
  private static String plain(String text) {
    String cut = text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text;
    return cut.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
  }

  private synchronized void attempted(AuditEntry entry) {
    if (floods.isEmpty()) {
      var _ = thread.schedule(this::endWindow, WINDOW.toMillis(), TimeUnit.MILLISECONDS);
    }
    Flood flood =
        floods.merge(
            new Source(entry.user(), entry.result()),
            new Flood(1, entry),
            (before, _) -> new Flood(before.count() + 1, entry));
    if (flood.count() <= MAX_ATTEMPTS) {
      thread.execute(() -> write(attempts, entry));
    }
  }

  private synchronized void endWindow() {
    counted().forEach(entry -> thread.execute(() -> write(attempts, entry)));
    floods.clear();
  }

  /** One summary entry for each source that exceeded the limit in the current window. */
  private synchronized List<AuditEntry> counted() {
    return floods.values().stream()
        .filter(flood -> flood.count() > MAX_ATTEMPTS)
        .map(flood -> {
          AuditEntry e = flood.last();
          String what = (flood.count() - MAX_ATTEMPTS) + " more, the last: " + e.what();
          return new AuditEntry(
              e.at(),
              node,
              e.user(),
              e.browser(),
              e.role(),
              what,
              e.reason(),
              e.result(),
              e.detail());
        })
        .toList();
  }

  private static void write(AuditFile file, AuditEntry entry) {
    LOG.info("{}", Json.text(entry));
    try {
      file.add(entry);
    } catch (IOException e) {
      LOG.warn(
          "cannot write the audit file, so audit entries go only to this log: {}", e.toString());
    }
  }

  /** Answers {@link Endpoints#AUDIT}. */
  public CompletableFuture<ApiReply> answer(ApiCall call) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return ApiReply.ok(page(QueryString.read(call.query(), Queries.OfAudit.class)));
          } catch (IOException e) {
            return ApiReply.failed(
                DaemonError.NODE_FILE_ERROR,
                "cannot read the audit log: " + e,
                Fix.run("journalctl", "-u", "had"));
          }
        },
        thread);
  }

  private AuditPage page(Queries.OfAudit query) throws IOException {
    return AuditPage.newest(
        Stream.of(changes.entries(), attempts.entries(), counted())
            .flatMap(List::stream)
            .filter(entry -> query.since().filter(entry.at()::isBefore).isEmpty()),
        query.limit().orElse(AuditPage.USUAL_LIMIT));
  }

  @Override
  public void close() {
    endWindow();
    thread.shutdown();
    try {
      if (!thread.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("timed out while writing the last audit entries");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
