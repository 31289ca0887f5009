package ha.daemon.http;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.daemon.api.AccessControl;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.definition.Definitions;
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
      List.of(Endpoints.AUDIT, Endpoints.CONSOLE, Endpoints.CLOSE_CONSOLE);

  private final NodeConfig config;
  private final ListenerBackend backend;
  private final ApiServer socket;
  private volatile Definitions definitions;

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
    backend = new ListenerBackend(config.node(), loop, () -> definitions, new Callers(), audit);
    socket =
        ApiServer.start(
            config.socket(),
            new SocketUsers(config.node().value()),
            threads ->
                new ApiHttpHandler(
                    backend::ask, backend::role, ApiHttpHandler.Timeouts.SOCKET, threads));
    admit();
    if (config.console().opening() == NodeConfig.Opening.ALWAYS
        || Files.exists(config.stateDirectory().resolve(WebConsole.SESSIONS))) {
      var _ = console();
    }
  }

  /** Sets the active configuration. Does not block. */
  public void know(Definitions next) {
    definitions = next;
  }

  /** Opens the socket to non-root users if any roles are configured. */
  public void admit() throws IOException {
    socket.admit(!definitions.access().isEmpty());
  }

  /** Whether the call is for the audit log or the console. */
  public static boolean takes(ApiCall call) {
    return call.endpoint().filter(OWN::contains).isPresent();
  }

  /** Answers such a call after the core has authorized it. Does not block. */
  public void answer(ApiCall call, Consumer<ApiReply> core) {
    CompletableFuture<ApiReply> answer =
        call.isTo(Endpoints.AUDIT)
            ? backend.audit().answer(call)
            : CompletableFuture.supplyAsync(this::console).thenCompose(c -> c.answer(call));
    var _ = answer.exceptionally(ApiHttpHandler::failed).thenAccept(core);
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
    if (console != null) {
      console.close();
    }
    socket.close();
    backend.audit().close();
  }
}
