package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus.State;
import ha.cli.command.support.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The resources that may remain on a node after {@code hactl standby}. */
final class StandbyResultTest {
  @ParameterizedTest
  @CsvSource({
    "drbd, UNPROMOTED, true",
    "ocf:linbit:drbd, UNPROMOTED, true",
    "drbd, PROMOTED, false",
    "drbd, FAILED, false",
    "ocf:heartbeat:pgsql, UNPROMOTED, false"
  })
  void onlyAnUnpromotedReplicaMayRemain(String agent, State state, boolean succeeds) {
    ClusterStatus status =
        Samples.cluster(
            Samples.quorum(2),
            Optional.of(Samples.ALICE),
            Samples.healthy().nodes(),
            List.of(Samples.primitive("data", agent, state, Samples.BOB)),
            List.of(),
            List.of());
    assertThat(Verdict.emptied(Samples.BOB).of(status).ok()).isEqualTo(succeeds);
  }
}
