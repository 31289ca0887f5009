package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.snapshot.Standing;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hactl drbd resolve} on a replica that may lack writes. */
class DrbdResolveTest extends CommandTest {
  private static final NodeName ALICE = new NodeName("alice");

  @ParameterizedTest
  @CsvSource({
    "UpToDate,marked as outdated 3 min 0 s ago",
    "Consistent,Newer writes on the other node will be lost",
    "Inconsistent,a mix of old and new blocks",
    "Diskless,its data cannot be kept"
  })
  void markedReplicaIsNotAcceptedWithoutAQuestion(String disk, String warning) {
    String words =
        "resource=r0 role=Secondary disk=" + disk + " peer=?,Connecting,Unknown,DUnknown";
    daemon()
        .on(
            Endpoints.ATTRIBUTES,
            _ ->
                new NodeAttributes(
                    new TreeMap<>(Map.of(ALICE, new TreeMap<>(Map.of("drbd-disk", words))))));
    daemon()
        .on(
            Endpoints.STATUS,
            _ ->
                DrbdTest.with(
                    Standing.FENCED, new ReplicaBehind(new ResourceId("disk"), ALICE, 7)));

    Run run = run().hactl("drbd", "resolve", "disk", "--keep", "alice");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.out() + run.err()).contains(warning);
    assertThat(orders()).isEmpty();
  }
}
