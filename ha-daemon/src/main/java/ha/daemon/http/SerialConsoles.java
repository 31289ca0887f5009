package ha.daemon.http;

import ha.agents.Tools;
import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.VmErrors;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.http.SerialStream.SerialEnd;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import ha.posix.PtyProcess;
import ha.vm.TypedVms;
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
 * The serial consoles of VMs that browsers have opened through this node. Each one has a process
 * and a thread. The core only provides the status, and never sees input or output. Thread-safe.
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
   * @param stillAdmin checks the session and the role again; it may block
   */
  record SerialCaller(Sessions.Pass session, ApiCall call, BooleanSupplier stillAdmin) {}

  private record InputAnswer(int accepted) {}

  private final ListenerBackend backend;
  private final Duration heartbeat;
  private final PtyLauncher launcher;
  private final Semaphore capacity = new Semaphore(MAX_CONSOLES);
  private final Map<ResourceId, SerialStream> streams = new ConcurrentHashMap<>();

  SerialConsoles(ListenerBackend backend, Duration heartbeat, PtyLauncher launcher) {
    this.backend = backend;
    this.heartbeat = heartbeat;
    this.launcher = launcher;
  }

  /** Answers with the output of the VM that the query names. It does not block. */
  void open(SerialCaller caller, Request request, Response response, Callback callback) {
    String vm = parameter(request, "vm");
    Consumer<ApiReply> fail =
        reply -> {
          backend.audit().recordFailure(caller.call(), "open serial console vm=" + vm, reply);
          ApiHttpHandler.send(reply, response, callback);
        };
    Optional<ApiError> refusal = backend.adminRefusal(caller.call());
    if (refusal.isPresent() || !capacity.tryAcquire()) {
      fail.accept(ApiReply.failed(refusal.orElseGet(this::tooMany)));
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("serial-console")
        .start(() -> {
          try {
            serve(new ResourceId(vm), caller, response, callback);
          } catch (IllegalArgumentException e) {
            fail.accept(ApiReply.malformed(e));
          } catch (Refusal | RuntimeException e) {
            fail.accept(ApiHttpHandler.failed(e));
          } finally {
            capacity.release();
          }
        });
  }

  private void serve(ResourceId name, SerialCaller caller, Response response, Callback callback)
      throws Refusal {
    ConfiguredVm vm =
        ConfiguredVm.named(definitions(caller.call()), name)
            .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
    NodeName node = nodeOf(name, caller.call());
    SerialStream stream = replace(vm, node, caller.session(), response);
    String subject = "serial console vm=" + name + " node=" + node;
    backend.audit().recordChange(caller.call(), "open " + subject, "");
    try {
      SerialEnd end = stream.run(node, heartbeat, caller.stillAdmin(), callback);
      backend.audit().recordChange(caller.call(), "close " + subject, end.text);
    } finally {
      streams.remove(name, stream);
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
      ConfiguredVm vm, NodeName node, Sessions.Pass session, Response response) throws Refusal {
    Optional.ofNullable(streams.get(vm.name())).ifPresent(old -> old.stop(SerialEnd.REPLACED));
    try {
      PtyProcess terminal = launcher.start(vm.consoleCommand(backend.node(), node, SSH_OPTIONS));
      SerialStream stream = new SerialStream(session, terminal, response);
      streams.put(vm.name(), stream);
      return stream;
    } catch (IOException e) {
      throw new Refusal(
          ApiError.Kind.INTERNAL,
          RequestError.INTERNAL_ERROR,
          "cannot open the serial console: " + e.getMessage(),
          Fix.hactl("vm", "console", vm.name()));
    }
  }

  /** Passes the request's body to the stream that the query names. The body is never logged. */
  CompletableFuture<ApiReply> input(SerialCaller caller, Request request) {
    String id = parameter(request, "id");
    return ApiHttpHandler.body(request, MAX_INPUT_BYTES).thenApply(keys -> write(caller, id, keys));
  }

  private ApiReply write(SerialCaller caller, String id, byte[] keys) {
    Optional<ApiReply> refusal = backend.adminRefusal(caller.call()).map(ApiReply::failed);
    if (refusal.isPresent()) {
      backend.audit().recordFailure(caller.call(), "serial console input", refusal.get());
      return refusal.get();
    }
    return streams.values().stream()
        .filter(stream -> stream.accepts(caller.session(), id))
        .findFirst()
        .map(stream -> ApiReply.ok(new InputAnswer(stream.write(keys))))
        .orElseGet(() ->
            ApiReply.failed(
                ApiError.Kind.NOT_FOUND,
                RequestError.INVALID_ARGUMENT,
                "this session has no open serial console with that ID",
                Fix.advice("open the serial console again")));
  }

  private static String parameter(Request request, String name) {
    return Objects.requireNonNullElse(Request.extractQueryParameters(request).getValue(name), "");
  }

  private ApiError tooMany() {
    return ApiError.of(
        ApiError.Kind.REFUSED,
        RequestError.DAEMON_BUSY,
        backend.node() + " already serves the maximum of " + MAX_CONSOLES + " serial consoles",
        Fix.advice("close another serial console"));
  }

  void stopAll() {
    streams.values().forEach(stream -> stream.stop(SerialEnd.SHUTDOWN));
  }
}
