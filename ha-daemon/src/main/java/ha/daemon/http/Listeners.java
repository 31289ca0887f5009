package ha.daemon.http;

import ha.core.api.AccessControl;
import ha.core.api.LocalHandlers;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.Format10Replies;
import ha.model.definition.Definitions;
import ha.model.ledger.ConsoleAccess;
import ha.model.vm.VmRecord;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The daemon's API socket, web console and audit log. Thread-safe. */
public final class Listeners implements LocalHandlers.ConsoleCalls, AutoCloseable {

  private final NodeConfig config;
  private final ListenerBackend backend;
  private final ApiServer socket;
  private volatile int format;
  private volatile Definitions definitions;

  /** Empty until the loop has read the replicated log. */
  private volatile Optional<ConsoleAccess> access = Optional.empty();

  private volatile List<VmRecord> vms = List.of();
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
                    call ->
                        Format10Replies.areNeededIn(format)
                            ? backend.ask(call).thenApplyAsync(Format10Replies::of, threads)
                            : backend.ask(call),
                    backend::role,
                    ApiHttpHandler.Timeouts.SOCKET,
                    threads));
    updateSocketPermissions();
  }

  /** Sets the active configuration. Does not block. */
  public void update(Definitions next) {
    definitions = next;
  }

  /** Sets the tokens, and opens or closes the console if necessary. Does not block. */
  public void update(ConsoleAccess next, List<VmRecord> records, int clusterFormat) {
    format = clusterFormat;
    vms = records;
    if (access.isEmpty() || !access.get().equals(next)) {
      access = Optional.of(next);
      Thread.ofPlatform().daemon().name("console-start").start(this::adaptConsole);
    }
  }

  /** A witness is not trusted, so users must never send it a token. */
  private ConsoleAccess access() {
    return access
        .filter(_ -> !definitions.witnesses().contains(config.node()))
        .map(stored -> stored.resolved(definitions, vms))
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
  public void updateSocketPermissions() throws IOException {
    socket.admit(!definitions.access().isEmpty());
  }

  @Override
  public ApiReply loginLink(ApiCall call) {
    return offThread(this::console).loginLink(call);
  }

  @Override
  public ApiReply describeConsole() {
    return offThread(this::console).description();
  }

  @Override
  public ApiReply closeConsole() {
    return offThread(this::console).endSessions();
  }

  @Override
  public ApiReply auditLog(ApiCall call) {
    return backend.audit().answer(call).join();
  }

  @Override
  public ApiReply openApi() {
    return offThread(() -> LazyOpenApi.REPLY);
  }

  /** A viewer's call has a virtual thread, which must neither read files nor compute for long. */
  private static <T> T offThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work).join();
  }

  /** Generates the description at the first request. */
  private static final class LazyOpenApi {
    static final ApiReply REPLY = ApiReply.ok(Routes.openApi());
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
