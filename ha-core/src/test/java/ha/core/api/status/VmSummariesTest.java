package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.model.NodeName;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VmSummariesTest {
  private static final String SYNCED =
      "role=Primary disk=UpToDate peer=p,Connected,Secondary,UpToDate";

  @Test
  void onlyCurrentReportsOfBothReplicasMeanInSync() {
    assertThat(text(SYNCED, SYNCED)).isEqualTo("in sync");
    assertThat(text(SYNCED)).isEqualTo("unknown");
    assertThat(text(SYNCED, Replica.asStale(SYNCED, Replica.Staleness.UNREACHABLE)))
        .isEqualTo("unknown");
    assertThat(text(SYNCED, Replica.asMarked(SYNCED))).isEqualTo("not in sync");
    assertThat(text(SYNCED.replace("Connected", "Connecting"))).isEqualTo("not in sync");
    assertThat(text(SYNCED, "role=Secondary disk=Inconsistent resync=40")).isEqualTo("resync 40%");
  }

  private static String text(String... reports) {
    return VmSummaries.replication(
            new ReplicaSet(
                Stream.of(reports)
                    .map(words -> Replica.read(new NodeName("alice"), words))
                    .toList()),
            true)
        .text();
  }
}
