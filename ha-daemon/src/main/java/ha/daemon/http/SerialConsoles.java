package ha.daemon.http;

import ha.agents.Tools;
import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.ConsoleRoute;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.daemon.http.SerialStream.SerialEnd;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.posix.PtyProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The serial consoles and screens of VMs that browsers have opened through this node. Each one has
 * a process and a thread. The core only provides the status, and never sees input or output.
 * Thread-safe.
 */
final class SerialConsoles {
  static final int MAX_CONSOLES = 16;
  static final int MAX_INPUT_BYTES = 4096;

  /** Keystrokes must reach only the guest: no escape sequences of ssh, and no prompts. */
  private static final List<String> SSH_OPTIONS =
      List.of(
          "-oEscapeChar=none",
          "-oBatchMode=yes",
          "-oConnectTimeout=10",
          "-oServerAliveInterval=10",
          "-oLogLevel=ERROR");

  /** Starts a command on a pseudoterminal. */
  interface PtyLauncher {
    PtyLauncher SYSTEM = command -> PtyProcess.start(command, Tools.environment());

    PtyProcess start(List<String> command) throws IOException;
  }

  /**
   * A logged-in caller.
   *
   * @param call the caller's identity
   * @param stillAllowed checks the session and the role again; it may block
   */
  record SerialCaller(
      Sessions.Pass session,
      ApiCall call,
      Optional<VmTokenRequests> limited,
      BooleanSupplier stillAllowed) {}

  /** The two ways into a guest. Both are byte streams, and a screen's bytes are VNC's. */
  enum ConsoleKind {
    SERIAL("serial console"),
    SCREEN("screen");

    private final String text;

    ConsoleKind(String text) {
      this.text = text;
    }

    static ConsoleKind of(ConsoleRoute route) {
      return route == ConsoleRoute.SCREEN ? SCREEN : SERIAL;
    }
  }

  private record ConsoleKey(ResourceId vm, ConsoleKind kind) {}

  private final ListenerBackend backend;
  private final Duration heartbeat;
  private final PtyLauncher launcher;
  private final Semaphore capacity = new Semaphore(MAX_CONSOLES);
  private final Map<ConsoleKey, SerialStream> streams = new ConcurrentHashMap<>();

  SerialConsoles(ListenerBackend backend, Duration heartbeat, PtyLauncher launcher) {
    this.backend = backend;
    this.heartbeat = heartbeat;
    this.launcher = launcher;
  }

  /** Answers with the output of the VM that the query names. It does not block. */
  void open(
      ConsoleKind kind,
      SerialCaller caller,
      Request request,
      Response response,
      Callback callback) {
    String vm = parameter(request, "vm");
    Consumer<ApiReply> fail =
        reply -> {
          backend.audit().recordFailure(caller.call(), "open " + kind.text + " vm=" + vm, reply);
          ApiHttpHandler.send(reply, response, callback);
        };
    Optional<ApiError> refusal =
        caller.limited().isEmpty()
            ? backend.adminRefusal(caller.call())
            : caller
                .limited()
                .filter(token -> token.vms().stream().noneMatch(own -> own.value().equals(vm)))
                .map(VmTokenRequests::refusal);
    if (refusal.isPresent() || !capacity.tryAcquire()) {
      fail.accept(ApiReply.failed(refusal.orElseGet(this::tooMany)));
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("serial-console")
        .start(() -> {
          try {
            serve(new ConsoleKey(new ResourceId(vm), kind), caller, response, callback);
          } catch (IllegalArgumentException e) {
            fail.accept(ApiReply.malformed(e));
          } catch (Refusal | RuntimeException e) {
            fail.accept(ApiHttpHandler.failed(e));
          } finally {
            capacity.release();
          }
        });
  }

  private void serve(ConsoleKey key, SerialCaller caller, Response response, Callback callback)
      throws Refusal {
    Optional<ApiError> inDemo = VmErrors.noConsole(backend.definitions().get());
    if (inDemo.isPresent()) {
      throw new Refusal(inDemo.get());
    }
    ResourceId name = key.vm();
    ConfiguredVm vm =
        ConfiguredVm.named(definitions(caller.call()), name)
            .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
    NodeName node = nodeOf(name, caller.call());
    List<String> command =
        switch (key.kind()) {
          case SERIAL -> vm.consoleCommand(backend.node(), node, SSH_OPTIONS);
          case SCREEN -> vm.screenCommand(backend.node(), node, SSH_OPTIONS);
        };
    SerialStream stream = replace(key, command, caller.session(), response);
    String subject = key.kind().text + " vm=" + name + " node=" + node;
    backend.audit().recordChange(caller.call(), "open " + subject, "");
    try {
      SerialEnd end = stream.run(node, heartbeat, caller.stillAllowed(), callback);
      backend.audit().recordChange(caller.call(), "close " + subject, end.text);
    } finally {
      streams.remove(key, stream);
    }
  }

  /** The address of a typed VM's other node is in the record of its volume. */
  private Definitions definitions(ApiCall caller) throws Refusal {
    Definitions definitions = backend.definitions().get();
    if (definitions.vms().isEmpty()) {
      return definitions;
    }
    ManagedVolumeList state =
        ask(ApiCall.to(Endpoints.MANAGED_VOLUMES, "", caller.author()), ManagedVolumeList.class);
    return new TypedVms(state.vms(), state.volumes()).resolve(definitions);
  }

  private <T> T ask(ApiCall call, Class<T> type) throws Refusal {
    return backend
        .ask(call)
        .orTimeout(ApiHttpHandler.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .join()
        .orThrow(type);
  }

  private NodeName nodeOf(ResourceId vm, ApiCall caller) throws Refusal {
    return ask(ApiCall.to(Endpoints.STATUS, "", caller.author()), ClusterStatus.class)
        .resource(vm)
        .flatMap(ResourceStatus::activeNode)
        .orElseThrow(() -> new Refusal(VmErrors.notRunning(vm)));
  }

  /** A hypervisor allows one client per console, and a forgotten tab must not block it. */
  private synchronized SerialStream replace(
      ConsoleKey key, List<String> command, Sessions.Pass session, Response response)
      throws Refusal {
    Optional.ofNullable(streams.get(key)).ifPresent(old -> old.stop(SerialEnd.REPLACED));
    try {
      PtyProcess terminal = launcher.start(command);
      SerialStream stream = new SerialStream(session, terminal, response);
      streams.put(key, stream);
      return stream;
    } catch (IOException e) {
      throw new Refusal(
          RequestError.INTERNAL_ERROR,
          "cannot open the " + key.kind().text + ": " + e.getMessage(),
          Fix.hactl("vm", "console", key.vm()));
    }
  }

  /** Passes the request's body to the stream that the query names. The body is never logged. */
  CompletableFuture<ApiReply> input(SerialCaller caller, Request request) {
    String id = parameter(request, "id");
    return ApiHttpHandler.body(request, MAX_INPUT_BYTES).thenApply(keys -> write(caller, id, keys));
  }

  private ApiReply write(SerialCaller caller, String id, byte[] keys) {
    Optional<ApiReply> refusal =
        backend
            .adminRefusal(caller.call())
            .filter(_ -> caller.limited().isEmpty())
            .map(ApiReply::failed);
    if (refusal.isPresent()) {
      backend.audit().recordFailure(caller.call(), "VM console input", refusal.get());
      return refusal.get();
    }
    return streams.values().stream()
        .filter(stream -> stream.accepts(caller.session(), id))
        .findFirst()
        .map(stream -> ApiReply.ok(new ConsoleRoute.InputAccepted(stream.write(keys))))
        .orElseGet(() ->
            ApiReply.failed(
                ApiError.Kind.NOT_FOUND,
                RequestError.INVALID_ARGUMENT,
                "this session has no open serial console or screen with that ID",
                Fix.advice("open it again")));
  }

  private static String parameter(Request request, String name) {
    return Objects.requireNonNullElse(Request.extractQueryParameters(request).getValue(name), "");
  }

  private ApiError tooMany() {
    return ApiError.of(
        ApiError.Kind.REFUSED,
        RequestError.DAEMON_BUSY,
        backend.node() + " already serves the maximum of " + MAX_CONSOLES + " VM consoles",
        Fix.advice("close another serial console or screen"));
  }

  void stopAll() {
    streams.values().forEach(stream -> stream.stop(SerialEnd.SHUTDOWN));
  }
}
