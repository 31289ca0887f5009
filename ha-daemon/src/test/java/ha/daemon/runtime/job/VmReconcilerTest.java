package ha.daemon.runtime.job;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError.Kind;
import ha.api.job.VolumeError;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.loop.VirtualTasks;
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
        new VmReconciler(request -> {
          reasons.add(request.reason());
          return ApiReply.failed(
              Kind.REFUSED, VolumeError.VOLUME_NODE_UNAVAILABLE, "bob is offline");
        });
    Definitions definitions = YamlReader.definitionsIn("test", YAML).orElseThrow();
    ClusterRecord first = applied(ClusterRecord.EMPTY, "anna");
    VirtualTasks daemon = new VirtualTasks();
    reconciler.schedule(daemon.tasks);

    daemon.publish(definitions, first);
    daemon.pass(Duration.ofSeconds(40));
    daemon.publish(definitions, applied(first, "ben"));

    assertThat(reasons)
        .containsExactly("revision 1 by anna", "revision 1 by anna", "revision 2 by ben");
  }

  private static ClusterRecord applied(ClusterRecord record, String author) {
    return record.apply(
        record.position(), new LedgerEntry.DefinitionsApplied(Instant.EPOCH, YAML, author, ""));
  }
}
