package ha.daemon.runtime.job;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.MonoClock;
import ha.api.ApiError.Kind;
import ha.api.job.VolumeError;
import ha.daemon.call.ApiReply;
import ha.model.MonoTime;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VmReconcilerTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      vms: {web: {disks: {root: {size: 1G}}}}
      """;

  @Test
  void asksAfterEachRevisionAndRetriesSlowly() {
    List<String> reasons = new ArrayList<>();
    VmReconciler reconciler =
        new VmReconciler(
            request -> {
              reasons.add(request.reason());
              return ApiReply.failed(
                  Kind.REFUSED, VolumeError.VOLUME_NODE_UNAVAILABLE, "bob is offline");
            },
            Runnable::run);
    Definitions definitions = YamlReader.definitionsIn("test", YAML).orElseThrow();
    ClusterRecord first = applied(ClusterRecord.EMPTY, "anna");
    MonoTime now = MonoClock.SYSTEM.now();

    for (int second = 0; second < 40; second++) {
      reconciler.tick(definitions, first, now.plus(Duration.ofSeconds(second)));
    }
    reconciler.tick(definitions, applied(first, "ben"), now.plus(Duration.ofSeconds(40)));

    assertThat(reasons)
        .containsExactly("revision 1 by anna", "revision 1 by anna", "revision 2 by ben");
  }

  private static ClusterRecord applied(ClusterRecord record, String author) {
    return record.apply(
        record.position(), new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, author, ""));
  }
}
