package ha.daemon.door;

import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.daemon.call.ApiCall;
import ha.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a call asks for, in words for the audit. Of its body only what is known to hold no secret is
 * taken.
 *
 * @param changes something, if it is done
 */
record Deed(String what, String reason, boolean changes) {
  /** These bring a body only to ask; what a device says of its peer stands in the history. */
  private static final List<Endpoint<?, ?>> ONLY_ASKING =
      List.of(Endpoints.PREVIEW, Endpoints.WHAT_IF, Endpoints.NODE_LACKS, Endpoints.FENCE_PEER);

  static Deed of(ApiCall call) {
    Optional<Endpoint<?, ?>> endpoint = call.endpoint();
    String name = (call.path().replaceFirst("^/v1/", "") + " " + call.query()).strip();
    boolean changes =
        endpoint
            .filter(e -> e.method() == Endpoint.Method.POST && !ONLY_ASKING.contains(e))
            .isPresent();
    try {
      if (endpoint.filter(Endpoints.ORDER::equals).isPresent()) {
        Order order = call.read(OrderRequest.class).order();
        return new Deed(words(order), order.reason(), true);
      } else if (endpoint.filter(Endpoints.PREVIEW::equals).isPresent()) {
        // hactl asks this before it orders, so here is where its user is refused.
        Order order = call.read(OrderRequest.class).order();
        return new Deed("preview of " + words(order), order.reason(), false);
      } else if (endpoint.filter(Endpoints.APPLY::equals).isPresent()) {
        ApplyRequest applied = call.read(ApplyRequest.class);
        return new Deed(name + " file=" + applied.file(), applied.reason(), !applied.dryRun());
      }
    } catch (IllegalArgumentException e) {
      return new Deed(name + ", unreadable", "", changes);
    }
    return new Deed(name, "", changes);
  }

  /** As in {@code StandbyOrder node=bob on=true}. */
  private static String words(Order order) {
    StringBuilder words = new StringBuilder(order.getClass().getSimpleName());
    Map<?, ?> components = Json.read(Json.bytes(order), Map.class);
    components.forEach((name, value) -> {
      if (value != null && !name.equals("type") && !name.equals("reason")) {
        words.append(' ').append(name).append('=').append(value);
      }
    });
    return words.toString();
  }
}
