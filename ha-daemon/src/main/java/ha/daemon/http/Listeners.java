package ha.daemon.http;

import ha.api.ConsoleEndpoints;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.OpenApi;
import ha.daemon.api.AccessControl;
import ha.daemon.api.ApiHandler;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.definition.Definitions;
import ha.model.ledger.ConsoleAccess;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The daemon's API socket, web console and audit log. Thread-safe. */
public final class Listeners implements AutoCloseable {
  private static final List<Endpoint<?, ?>> OWN =
      List.of(
          Endpoints.AUDIT,
          Endpoints.CONSOLE,
          Endpoints.CLOSE_CONSOLE,
          ConsoleEndpoints.NODE_CONSOLE,
          ConsoleEndpoints.OPENAPI);

  private final NodeConfig config;
  private final ListenerBackend backend;
  private final ApiServer socket;
  private volatile Definitions definitions;

  /** Empty until the loop has read the replicated log. */
  private volatile Optional<ConsoleAccess> access = Optional.empty();

  private boolean closed;

  /** Created lazily, so that an unused console loads no classes. */
  private @Nullable WebConsole console;

  /**
   * Starts listening.
   *
   * @param loop passes an API call to the event loop and returns the reply
   */
  public Listeners(
      NodeConfig config, Definitions first, Function<ApiCall, CompletableFuture<ApiReply>> loop)
      throws IOException {
    this.config = config;
    this.definitions = first;
    Audit audit =
        new Audit(
            config.stateDirectory().resolve("audit"),
            config.node(),
            call -> AccessControl.role(call, Optional.of(definitions)),
            InstantSource.system());
    backend =
        new ListenerBackend(
            config.node(), loop, () -> definitions, this::access, new Callers(), audit);
    socket =
        ApiServer.start(
            config.socket(),
            new SocketUsers(config.node().value()),
            threads ->
                new ApiHttpHandler(
                    backend::ask, backend::role, ApiHttpHandler.Timeouts.SOCKET, threads));
    admit();
  }

  /** Sets the active configuration. Does not block. */
  public void know(Definitions next) {
    definitions = next;
  }

  /** Sets the tokens, and opens or closes the console if necessary. Does not block. */
  public void know(ConsoleAccess next) {
    if (access.isEmpty() || !access.get().equals(next)) {
      access = Optional.of(next);
      Thread.ofPlatform().daemon().name("console-start").start(this::adaptConsole);
    }
  }

  /** A witness is not trusted, so users must never send it a token. */
  private ConsoleAccess access() {
    return access
        .filter(_ -> !definitions.witnesses().contains(config.node()))
        .orElse(ConsoleAccess.NONE);
  }

  private synchronized void adaptConsole() {
    boolean needed =
        console != null
            || access().enabled()
            || config.console().opening() == NodeConfig.Opening.ALWAYS
            || Files.exists(config.stateDirectory().resolve(WebConsole.SESSIONS));
    if (needed && !closed) {
      console().adapt();
    }
  }

  /** Opens the socket to non-root users if any roles are configured. */
  public void admit() throws IOException {
    socket.admit(!definitions.access().isEmpty());
  }

  /** Whether the call is for the audit log, the console or the OpenAPI description. */
  public static boolean takes(ApiCall call) {
    return call.endpoint().filter(OWN::contains).isPresent();
  }

  /** Answers such a call after the core has authorized it. Does not block. */
  public void answer(ApiCall call, Consumer<ApiReply> core) {
    var _ = answer(call).exceptionally(ApiHttpHandler::failed).thenAccept(core);
  }

  private CompletableFuture<ApiReply> answer(ApiCall call) {
    if (call.isTo(Endpoints.AUDIT)) {
      return backend.audit().answer(call);
    } else if (call.isTo(ConsoleEndpoints.OPENAPI)) {
      return CompletableFuture.supplyAsync(() -> LazyOpenApi.REPLY);
    }
    return CompletableFuture.supplyAsync(this::console).thenCompose(c -> c.answer(call));
  }

  /** Generates the description at the first request. */
  private static final class LazyOpenApi {
    static final ApiReply REPLY = ApiReply.ok(OpenApi.generate(ApiHandler.NODE_LOCAL));
  }

  private synchronized WebConsole console() {
    if (console == null) {
      console =
          new WebConsole(
              config.console(), config.stateDirectory(), backend, InstantSource.system());
    }
    return console;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (console != null) {
      console.close();
    }
    socket.close();
    backend.audit().close();
  }
}
