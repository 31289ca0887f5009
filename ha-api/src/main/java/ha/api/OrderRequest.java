package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * Carries an order.
 *
 * @param acceptedDowntime if present, a standby, move or restart is refused if it would interrupt a
 *     VM that is not in this list, and so is any other request that would leave such a VM off
 */
public record OrderRequest(
    Order order,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<ResourceId>> acceptedDowntime) {
  /** A longer list could exceed the limits of a request. */
  private static final int MAX_DOWNTIME = 200;

  /** Accepts any interruption. */
  public OrderRequest(Order order) {
    this(order, Optional.empty());
  }

  /** Accepts the interruptions that the preview has announced. */
  public static OrderRequest previewed(Order order, PlanSummary preview) {
    List<ResourceId> down =
        preview.downtime().stream().map(PlanSummary.Downtime::resource).toList();
    return new OrderRequest(order, Optional.of(down).filter(all -> all.size() <= MAX_DOWNTIME));
  }
}
