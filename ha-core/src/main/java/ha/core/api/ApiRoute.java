package ha.core.api;

import ha.api.Endpoint;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.RequestLimits;
import ha.api.VolumeError;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.Lane;
import ha.jobs.NodeServices;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.limit.LimitExceededException;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** One row of {@link Routes}. Only that class changes it. */
public final class ApiRoute<Q extends Record> {
  /** Runs on a worker thread of the core. Returns the answer, or a {@link CallResult}. */
  @FunctionalInterface
  interface CoreHandler<Q extends Record> {
    Object answer(CoreRequest<Q> call) throws Refusal;
  }

  /** Runs on its own thread, and may block. Returns the answer, or an {@link ApiReply}. */
  @FunctionalInterface
  interface LocalHandler<S, Q extends Record> {
    Record answer(S service, LocalRequest<Q> call)
        throws Refusal, IOException, InterruptedException;
  }

  record LocalRequest<Q extends Record>(Endpoint<Q, ?> endpoint, ApiCall raw) {
    Q request() {
      return raw.request(endpoint);
    }

    String author() {
      return raw.author();
    }
  }

  final Endpoint<Q, ?> endpoint;
  Lane lane = Lane.SHORT;
  boolean forwarded = true;
  boolean namesNode;
  boolean needsMaintenance;
  int bodyBytes;
  Optional<Class<?>> service = Optional.empty();
  Function<ApiCall, NodeName> node = ApiCall::receivedBy;

  /** A call for an existing node would have been passed to that node. */
  CoreHandler<Q> inCore =
      call -> {
        throw CoreRequest.noNode(node.apply(call.raw()));
      };

  /** Applies to a caller who may not read the configuration. */
  Optional<UnaryOperator<Record>> redaction = Optional.empty();

  private final AccessRole role;
  private boolean socketOnly;
  private boolean serversOnly;
  private AuditAction.Effect effect;
  private Optional<BiFunction<AuditAction, Q, AuditAction>> audit = Optional.empty();
  private Optional<LocalHandler<NodeServices, Q>> local = Optional.empty();

  ApiRoute(Endpoint<Q, ?> endpoint, AccessRole role) {
    this.endpoint = endpoint;
    this.role = role;
    bodyBytes = role == AccessRole.VIEWER ? RequestLimits.SMALL_BYTES : RequestLimits.USUAL_BYTES;
    effect =
        endpoint.method() == Endpoint.Method.POST
            ? AuditAction.Effect.CHANGE
            : AuditAction.Effect.NONE;
  }

  /** Without a leader, the node that received the call answers it. */
  ApiRoute<Q> byLeader(CoreHandler<Q> handler) {
    inCore = handler;
    return this;
  }

  ApiRoute<Q> byOwnCore(CoreHandler<Q> handler) {
    forwarded = false;
    return byLeader(handler);
  }

  /** The node that received the call answers it, outside its core. */
  <S> ApiRoute<Q> byReceiver(Class<S> type, LocalHandler<S, Q> handler) {
    service = Optional.of(type);
    local = Optional.of((services, call) -> handler.answer(services.get(type), call));
    return this;
  }

  /** The URL names the node, as in {@code ?node=bob}. */
  <S> ApiRoute<Q> byNamedNode(Class<S> type, LocalHandler<S, Q> handler) {
    namesNode = true;
    node = call -> QueryString.read(call.query(), Queries.OfNode.class).node();
    return byReceiver(type, handler);
  }

  /** For a query that has more parameters than the node. */
  ApiRoute<Q> nodeFrom(Function<Q, NodeName> field) {
    node = call -> field.apply(call.request(endpoint));
    return this;
  }

  /** Not available in the console, because it carries a secret or is for daemons and agents. */
  ApiRoute<Q> socketOnly() {
    socketOnly = true;
    return this;
  }

  /** A witness refuses it, because it would change the other nodes. */
  ApiRoute<Q> serversOnly() {
    serversOnly = true;
    return this;
  }

  ApiRoute<Q> onlyInMaintenance() {
    needsMaintenance = true;
    return this;
  }

  ApiRoute<Q> largeBody() {
    bodyBytes = RequestLimits.LARGE_BYTES;
    return this;
  }

  ApiRoute<Q> in(Lane value) {
    lane = value;
    return this;
  }

  /** By default, a POST is a change. */
  ApiRoute<Q> auditedAs(AuditAction.Effect value) {
    effect = value;
    return this;
  }

  /** Adds parts of the body to the audit text. They must contain no secret. */
  ApiRoute<Q> auditText(BiFunction<AuditAction, Q, AuditAction> text) {
    audit = Optional.of(text);
    return this;
  }

  ApiRoute<Q> redactedBy(UnaryOperator<Record> value) {
    redaction = Optional.of(value);
    return this;
  }

  /** The role that a user other than root needs. */
  public AccessRole role() {
    return role;
  }

  public boolean isSocketOnly() {
    return socketOnly;
  }

  public boolean isServersOnly() {
    return serversOnly;
  }

  /**
   * The error for a call from a client that does not match the OpenAPI description, or exceeds a
   * limit. Decodes the request, so the core must not call this.
   */
  public Optional<ApiReply> clientError(ApiCall call) {
    boolean get = endpoint.method() == Endpoint.Method.GET;
    Class<? extends Record> target = namesNode ? Queries.OfNode.class : Queries.All.class;
    Class<? extends Record> query = get ? endpoint.request() : target;
    Class<? extends Record> body = get ? Queries.All.class : endpoint.request();
    try {
      var _ = QueryString.read(call.query(), query);
      var _ = RequestLimits.readFromClient(call.body().getBytes(StandardCharsets.UTF_8), body);
      return Optional.empty();
    } catch (LimitExceededException e) {
      return Optional.of(ApiReply.failed(RequestLimits.error(String.valueOf(e.getMessage()))));
    } catch (IllegalArgumentException e) {
      return Optional.of(ApiReply.malformed(e));
    }
  }

  AuditAction audit(String name, ApiCall call) {
    AuditAction plain = new AuditAction(name, "", effect);
    try {
      return audit.map(text -> text.apply(plain, call.request(endpoint))).orElse(plain);
    } catch (IllegalArgumentException e) {
      return new AuditAction(name + ", unreadable", "", effect);
    }
  }

  ApiReply answerLocally(ApiCall call, NodeServices services) {
    try {
      Record answer = local.orElseThrow().answer(services, new LocalRequest<>(endpoint, call));
      return answer instanceof ApiReply reply ? reply : ApiReply.ok(answer);
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
    } catch (IOException e) {
      return ApiReply.failed(VolumeError.VOLUME_HOST_UNSUITABLE, String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      return ApiReply.failed(
          RequestError.DAEMON_TIMEOUT, "the daemon is shutting down", Fix.hactl("status"));
    }
  }
}
