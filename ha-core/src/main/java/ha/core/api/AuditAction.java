package ha.core.api;

import ha.model.json.Json;
import java.util.Map;

/**
 * The audit's description of a call. It uses only those parts of the body that contain no secret.
 */
public record AuditAction(String what, String reason, Effect effect) {
  /** The effect of a call that succeeds. */
  public enum Effect {
    NONE,
    /** Changes nothing, but runs programs with parameters from the request. */
    VALIDATION,
    /** Any viewer can cause it, so its entries are rate-limited. */
    LOGIN,
    CHANGE
  }

  AuditAction with(String details) {
    return with(details, reason);
  }

  AuditAction with(String details, String why) {
    return new AuditAction(what + " " + details, why, effect);
  }

  /** Names the request instead of the path. */
  AuditAction of(String prefix, Object request, String why) {
    return new AuditAction(prefix + words(request), why, effect);
  }

  AuditAction asDryRun(boolean dryRun) {
    return dryRun ? new AuditAction("dry run of " + what, reason, Effect.VALIDATION) : this;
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
