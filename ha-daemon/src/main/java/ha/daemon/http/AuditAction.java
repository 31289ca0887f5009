package ha.daemon.http;

import ha.api.ApplyRequest;
import ha.api.ConsoleEndpoints;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.ConsoleMessages.TokenRevocation;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.TokenSecret;
import ha.api.job.JobMessages;
import ha.daemon.call.ApiCall;
import ha.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The audit's description of a call. It uses only those parts of the body that contain no secret.
 */
record AuditAction(String what, String reason, Effect effect) {
  /** The effect of a call that succeeds. */
  enum Effect {
    NONE,
    /** Changes nothing, but runs programs with parameters from the request. */
    VALIDATION,
    CHANGE
  }

  /** POST endpoints that are only queries, plus fence-peer, which is recorded in the history. */
  private static final List<Endpoint<?, ?>> ONLY_ASKING =
      List.of(
          Endpoints.PREVIEW,
          Endpoints.WHAT_IF,
          Endpoints.FENCE_PEER,
          Endpoints.NODE_STORAGE,
          Endpoints.PLAN_VM_RESIZE);

  static AuditAction of(ApiCall call) {
    String name = (call.path().replaceFirst("^/v1/", "") + " " + call.query()).strip();
    Optional<Endpoint<?, ?>> posted =
        call.endpoint().filter(e -> e.method() == Endpoint.Method.POST);
    if (posted.isEmpty()) {
      return new AuditAction(name, "", Effect.NONE);
    }
    Effect effect = ONLY_ASKING.contains(posted.get()) ? Effect.NONE : Effect.CHANGE;
    try {
      return described(call, name, effect);
    } catch (IllegalArgumentException e) {
      return new AuditAction(name + ", unreadable", "", effect);
    }
  }

  private static AuditAction described(ApiCall call, String name, Effect effect) {
    if (call.isTo(Endpoints.ORDER) || call.isTo(Endpoints.PREVIEW)) {
      // hactl requests a preview first, so a refusal happens at the preview.
      Order order = call.read(OrderRequest.class).order();
      String prefix = effect == Effect.NONE ? "preview of " : "";
      return new AuditAction(prefix + words(order), order.reason(), effect);
    } else if (call.isTo(Endpoints.APPLY)) {
      ApplyRequest apply = call.read(ApplyRequest.class);
      String what = name + " file=" + apply.file();
      return apply.dryRun()
          ? new AuditAction("dry run of " + what, apply.reason(), Effect.VALIDATION)
          : new AuditAction(what, apply.reason(), effect);
    }
    if (call.isTo(ConsoleEndpoints.CREATE_TOKEN)) {
      TokenCreation token = call.read(TokenCreation.class);
      String what = " name=" + token.name() + " role=" + token.role() + " until=" + token.until();
      return new AuditAction(name + what, token.reason(), effect);
    } else if (call.isTo(ConsoleEndpoints.REVOKE_TOKEN)) {
      TokenRevocation token = call.read(TokenRevocation.class);
      String shown = TokenSecret.of(token.name()).isPresent() ? "<masked>" : token.name();
      return new AuditAction(name + " name=" + shown, token.reason(), effect);
    } else if (call.isTo(ConsoleEndpoints.ENABLE_CONSOLE)) {
      ConsoleSwitch setting = call.read(ConsoleSwitch.class);
      return new AuditAction(name + " enabled=" + setting.enabled(), setting.reason(), effect);
    }
    if (call.isTo(Endpoints.START_JOB)) {
      JobMessages.JobRequest job = call.read(JobMessages.JobRequest.class);
      return job.dryRun()
          ? new AuditAction("dry run of " + words(job.request()), job.reason(), Effect.VALIDATION)
          : new AuditAction(words(job.request()), job.reason(), effect);
    }
    return new AuditAction(
        name + object(call), "", call.isTo(Endpoints.NODE_LACKS) ? Effect.VALIDATION : effect);
  }

  private static String object(ApiCall call) {
    if (call.isTo(Endpoints.ACCEPT_KEY)) {
      KeyAcceptance accepted = call.read(KeyAcceptance.class);
      return " node=" + accepted.node() + " public-key=" + accepted.key();
    } else if (call.isTo(Endpoints.CANCEL_JOB)) {
      JobMessages.JobCancel cancel = call.read(JobMessages.JobCancel.class);
      return " id=" + cancel.id() + " force=" + cancel.force();
    } else if (call.isTo(Endpoints.RENEW_KEY)) {
      return " without=" + call.read(KeyRenewal.class).without();
    } else if (call.isTo(Endpoints.FENCE_PASSWORD)) {
      FencePasswordChange change = call.read(FencePasswordChange.class);
      return " device=%s atDevice=%s without=%s"
          .formatted(change.device(), change.atDevice(), change.without());
    } else if (call.isTo(Endpoints.NODE_LACKS)) {
      return " agents=" + call.read(NodeNeeds.class).needs().stream().map(Need::agent).toList();
    }
    return "";
  }

  /** Formats a request as in {@code StandbyOrder node=bob on=true}. */
  private static String words(Object order) {
    StringBuilder words = new StringBuilder(order.getClass().getSimpleName());
    Map<?, ?> components = Json.read(Json.bytes(order), Map.class);
    components.forEach((name, value) -> {
      if (value != null && !name.equals("type") && !name.equals("reason") && !name.equals("yaml")) {
        words.append(' ').append(name).append('=').append(shown(name, value));
      }
    });
    return words.toString();
  }

  /** The raw settings of a VM can contain a password. */
  private static Object shown(Object name, Object value) {
    return value instanceof Map<?, ?> map && (name.equals("set") || name.equals("settings"))
        ? map.keySet()
        : value;
  }
}
