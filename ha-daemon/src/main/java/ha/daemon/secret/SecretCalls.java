package ha.daemon.secret;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApiJson;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.NodeSecrets;
import ha.api.NodeSecrets.Trial;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.SecretRequest;
import ha.api.SecretStep;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import ha.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Answers the calls of the API that change secrets. Any thread may call, and has to wait. */
public final class SecretCalls {
  private static final int OK = 200;

  /** Longer than a fence device may take to answer. */
  private static final Duration PATIENCE = Duration.ofSeconds(16);

  private static final List<String> PATHS =
      List.of(
          Endpoints.NODE_SECRETS.path(),
          Endpoints.RENEW_KEY.path(),
          Endpoints.NODE_KEYS.path(),
          Endpoints.ACCEPT_KEY.path(),
          Endpoints.FENCE_PASSWORD.path());

  private final NodeName self;
  private final OwnKeys keys;
  private final NodeKeys nodeKeys;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final OwnPasswords passwords;
  private final Letterbox letterbox = new Letterbox();

  /**
   * @param api answers calls, passing them on to the nodes that they are for
   */
  public SecretCalls(
      NodeName self,
      OwnKeys keys,
      NodeKeys nodeKeys,
      FenceDevices devices,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.keys = keys;
    this.nodeKeys = nodeKeys;
    this.passwords = new OwnPasswords(devices);
    this.api = api;
  }

  /** Whether this is one of those calls. */
  public static boolean takes(ApiCall call) {
    return PATHS.contains(call.path());
  }

  /** Does what is asked, and answers. */
  public ApiReply answer(ApiCall call) {
    try {
      byte[] body = call.body().getBytes(StandardCharsets.UTF_8);
      if (call.path().equals(Endpoints.NODE_KEYS.path())) {
        return ApiReply.ok(nodeKeys.list());
      }
      if (call.path().equals(Endpoints.ACCEPT_KEY.path())) {
        return ApiReply.ok(nodeKeys.accept(ApiJson.read(body, KeyAcceptance.class), call.author()));
      }
      if (call.path().equals(Endpoints.RENEW_KEY.path())) {
        KeyRenewal wanted = ApiJson.read(body, KeyRenewal.class);
        return ApiReply.ok(new KeyChange(new Others(call.author())).run(wanted, keys.fresh()));
      }
      if (call.path().equals(Endpoints.FENCE_PASSWORD.path())) {
        FencePasswordChange wanted = ApiJson.read(body, FencePasswordChange.class);
        return ApiReply.ok(new PasswordChange(new Others(call.author())).run(wanted));
      }
      return ApiReply.ok(take(ApiJson.read(body, SecretRequest.class).step()));
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    } catch (IllegalArgumentException e) {
      return ApiReply.failed(Kind.USAGE, String.valueOf(e.getMessage()), "see docs/API.md");
    }
  }

  private NodeSecrets take(SecretStep step) throws Refusal {
    List<String> names = List.of();
    Optional<Trial> trial = Optional.empty();
    switch (step) {
      case SecretStep.Look _ -> {}
      case SecretStep.LookAtKeys _ -> names = keys.names();
      case SecretStep.AcceptKey s -> keys.accept(letterbox.open(s.letter()));
      case SecretStep.SealWithKey s -> keys.sealWith(s.key());
      case SecretStep.KeepOnlyKey s -> keys.keepOnly(s.key());
      case SecretStep.ProposePassword s ->
          passwords.propose(s.device(), letterbox.open(s.letter()), s.alone());
      case SecretStep.TryPassword s -> trial = Optional.of(passwords.attempt(s.device()));
      case SecretStep.ChangeAtDevice s -> trial = Optional.of(passwords.changeAtDevice(s.device()));
      case SecretStep.TakePassword s -> passwords.take(s.device());
      case SecretStep.DropPassword s -> passwords.drop(s.device());
    }
    return new NodeSecrets(self, letterbox.address(), names, trial);
  }

  /** All nodes, this one too, asked through the API. */
  private final class Others implements Nodes {
    private final String author;

    Others(String author) {
      this.author = author;
    }

    @Override
    public ClusterStatus status() throws Refusal {
      return ask(Endpoints.STATUS, "", "", "the leader");
    }

    @Override
    public NodeSecrets ask(NodeName node, SecretStep step) throws Refusal {
      String query = QueryString.of(new Queries.OfNode(node));
      String body = Json.text(new SecretRequest(step));
      return ask(Endpoints.NODE_SECRETS, query, body, node.value());
    }

    private <A> A ask(Endpoint<?, A> endpoint, String query, String body, String who)
        throws Refusal {
      ApiReply silent = ApiReply.failed(Kind.TIMED_OUT, "no answer", "hactl status");
      ApiReply reply =
          api.apply(new ApiCall(endpoint.method().name(), endpoint.path(), query, body, author))
              .completeOnTimeout(silent, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      byte[] answer = reply.body().getBytes(StandardCharsets.UTF_8);
      if (reply.status() == OK) {
        return ApiJson.read(answer, endpoint.answer());
      }
      ApiError error = ApiJson.read(answer, ApiError.class);
      throw error.message().startsWith("no such endpoint")
          ? new Refusal(
              Kind.REFUSED,
              who + " runs an older version, which cannot do this",
              "install the same version on all nodes, and restart had there")
          : new Refusal(error.kind(), who + ": " + error.message(), error.remedy());
    }
  }
}
