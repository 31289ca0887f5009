package ha.core.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Position;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class FenceTestRequestTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void eachRequestIsReturnedOnce() {
    FenceTestRequest wishes = new FenceTestRequest();
    ClusterRecord record = ClusterRecord.EMPTY;
    assertThat(wishes.in(record)).isEmpty();

    record =
        record.apply(new Position(new Term(1), 1), FenceTestRequest.entry(BOB, AT, "root@bob"));
    assertThat(wishes.in(record)).containsExactly(BOB);
    assertThat(wishes.in(record)).isEmpty();

    Instant later = AT.plusSeconds(1);
    record =
        record.apply(new Position(new Term(1), 2), FenceTestRequest.entry(BOB, later, "root@bob"));
    assertThat(wishes.in(record)).containsExactly(BOB);
  }
}
