package ha.host.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DaemonTasksTest {
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "test", "cluster: {name: test, fencing: false}\nnodes: {alice: {links: [10.0.0.1]}}")
          .orElseThrow();

  private final VirtualTasks daemon = new VirtualTasks();
  private int runs;

  DaemonTasksTest() {
    daemon.tasks.repeatWhile(
        "test", Duration.ofMinutes(1), Urgency.DEFERRABLE, CoreSnapshot::recent, _ -> runs++);
  }

  private void passMinute(boolean recent, boolean fencing) {
    daemon.tasks.publish(VirtualTasks.leader(DEFINITIONS, ClusterRecord.EMPTY, recent, fencing));
    daemon.pass(Duration.ofMinutes(1));
  }

  @Test
  void aTaskWaitsForTheEndOfAFailover() {
    passMinute(true, true);
    assertThat(runs).isZero();
    passMinute(true, false);
    assertThat(runs).isEqualTo(2);
  }

  @Test
  void aDeferredTaskThatIsNoLongerNeededNeitherRunsNorWakes() {
    passMinute(true, true);
    passMinute(false, false);
    assertThat(runs).isZero();
    assertThat(daemon.scheduler.runDue()).isEmpty();
  }

  @Test
  void aTaskDoesNotTrustTheStateOfAStalledCore() {
    daemon.lease = false;
    passMinute(true, false);
    assertThat(runs).isZero();
  }
}
