package ha.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.RequestLimits;
import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The check of a client's request. The same request must pass it after we have written it. */
final class JsonTarget implements FuzzTarget {
  @Override
  public List<byte[]> seeds() {
    NodeName bob = new NodeName("bob");
    Optional<Instant> until = Optional.of(Instant.parse("2100-01-01T00:00:00Z"));
    return List.of(
        Json.bytes(new OrderRequest(new Order.StandbyOrder(bob, true, until, "new memory"))),
        Json.bytes(new OrderRequest(new Order.FenceTestOrder(bob, ""), Optional.of(List.of()))));
  }

  @Override
  public boolean accepts(byte[] input) {
    OrderRequest request;
    try {
      request = RequestLimits.readFromClient(input, OrderRequest.class);
    } catch (IllegalArgumentException e) {
      return false;
    }
    assertThat(RequestLimits.readFromClient(Json.bytes(request), OrderRequest.class))
        .isEqualTo(request);
    return true;
  }
}
