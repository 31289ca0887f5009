package ha.daemon.secret;

import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.NodeSecrets;
import ha.api.NodeSecrets.Trial;
import ha.api.Refusal;
import ha.api.SecretRequest;
import ha.api.SecretStep;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Handles the API calls that change secrets. Thread-safe and blocking. */
public final class SecretCalls {

  private static final List<String> PATHS =
      List.of(
          Endpoints.NODE_SECRETS.path(),
          Endpoints.RENEW_KEY.path(),
          Endpoints.NODE_KEYS.path(),
          Endpoints.ACCEPT_KEY.path(),
          Endpoints.FENCE_PASSWORD.path());

  private final NodeName self;
  private final LocalClusterKeys keys;
  private final NodeKeys nodeKeys;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final LocalPasswords passwords;
  private final SecretEncryption letterbox = new SecretEncryption();

  /**
   * @param api answers calls, forwarding them to their target nodes
   */
  public SecretCalls(
      NodeName self,
      LocalClusterKeys keys,
      NodeKeys nodeKeys,
      FenceDevices devices,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = self;
    this.keys = keys;
    this.nodeKeys = nodeKeys;
    this.passwords = new LocalPasswords(devices);
    this.api = api;
  }

  /** Whether this class handles the call. */
  public static boolean takes(ApiCall call) {
    return PATHS.contains(call.path());
  }

  public ApiReply answer(ApiCall call) {
    try {

      if (call.isTo(Endpoints.NODE_KEYS)) {
        return ApiReply.ok(nodeKeys.list());
      }
      if (call.isTo(Endpoints.ACCEPT_KEY)) {
        return ApiReply.ok(nodeKeys.accept(call.read(KeyAcceptance.class), call.author()));
      }
      if (call.isTo(Endpoints.RENEW_KEY)) {
        KeyRenewal wanted = call.read(KeyRenewal.class);
        return ApiReply.ok(
            new KeyChange(new NodeRequests(api, call.author())).run(wanted, keys.fresh()));
      }
      if (call.isTo(Endpoints.FENCE_PASSWORD)) {
        FencePasswordChange wanted = call.read(FencePasswordChange.class);
        return ApiReply.ok(
            new PasswordChange(self, new NodeRequests(api, call.author())).run(wanted));
      }
      return ApiReply.ok(take(call.read(SecretRequest.class).step()));
    } catch (Refusal e) {
      return ApiReply.failed(e.error());
    } catch (IllegalArgumentException e) {
      return ApiReply.malformed(e);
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
}
