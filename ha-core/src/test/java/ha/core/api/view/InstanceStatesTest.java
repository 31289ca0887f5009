package ha.core.api.view;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ResourceStatus.State;
import ha.core.api.Ended;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the state that is shown for the history of one instance on one node. */
final class InstanceStatesTest {
  private static final Duration OFTEN = Duration.ofSeconds(10);
  private static final Duration SELDOM = Duration.ofSeconds(31);

  private static OperationRecord ended(
      String operation, Duration interval, int exitCode, int expected) {
    return Ended.with("web", "xen", operation, interval, 1, exitCode, expected);
  }

  private static final OperationRecord PROBED =
      ended("monitor", Duration.ZERO, OcfExitCode.NOT_RUNNING, OcfExitCode.NOT_RUNNING);
  private static final OperationRecord STARTED =
      ended("start", Duration.ZERO, OcfExitCode.OK, OcfExitCode.OK);

  private static State after(OperationRecord... history) {
    return InstanceStates.of(List.of(history));
  }

  @Test
  void instanceThatAStoppedRoleMonitorDoesNotFindIsStopped() {
    OperationRecord looked =
        ended("monitor", SELDOM, OcfExitCode.NOT_RUNNING, OcfExitCode.NOT_RUNNING);
    assertThat(after(PROBED, looked)).isEqualTo(State.STOPPED);
  }

  @Test
  void instanceThatAStoppedRoleMonitorFindsIsUnexpected() {
    OperationRecord found = ended("monitor", SELDOM, OcfExitCode.DEGRADED, OcfExitCode.NOT_RUNNING);
    assertThat(after(PROBED, found)).isEqualTo(State.FAILED);
  }

  /** Covers every operation result, with and without an earlier start. */
  @Test
  void instanceThatTheEngineTreatsAsStoppedIsShownAsStopped() {
    Definitions definitions =
        new YamlReader()
            .read(
                "test",
                """
                cluster: {name: test, fencing: false}
                nodes: {alice: {links: [127.0.0.1]}}
                resources: {web: {agent: dummy}}
                """)
            .definitions()
            .orElseThrow();
    for (OperationRecord last : results()) {
      for (List<OperationRecord> history : List.of(List.of(last), List.of(STARTED, last))) {
        boolean shown = InstanceStates.of(history) != State.STOPPED;
        assertThat(isActive(definitions, history)).as("%s", history).isEqualTo(shown);
      }
    }
  }

  private static List<OperationRecord> results() {
    List<OperationRecord> all = new ArrayList<>();
    for (String operation : List.of("start", "stop", "monitor", "migrate_from")) {
      for (Duration interval : List.of(Duration.ZERO, OFTEN)) {
        int expected =
            operation.equals("monitor") && interval.isZero()
                ? OcfExitCode.NOT_RUNNING
                : OcfExitCode.OK;
        for (int exit : List.of(0, 1, 2, 3, 4, 5, 6, 7, OcfExitCode.DEGRADED)) {
          all.add(Ended.with("web", "dummy", operation, interval, 2, exit, expected));
        }
        for (Status status : Status.values()) {
          if (status != Status.PENDING && status != Status.CANCELLED) {
            all.add(Ended.as(status, "web", "dummy", operation, interval, 2, 1, expected));
          }
        }
      }
    }
    return all.stream()
        .filter(r -> r.interval().isZero() || r.operation().equals("monitor"))
        .toList();
  }

  private static boolean isActive(Definitions definitions, List<OperationRecord> history) {
    NodeName alice = new NodeName("alice");
    NodeState state =
        new NodeState(alice, Standing.MEMBER, new TreeMap<>(), history, List.of(), false);
    Snapshot snapshot =
        new Snapshot(true, new TreeMap<>(Map.of(alice, state)), Collections.emptySortedMap());
    return Scheduler.decide(definitions, snapshot, Instant.parse("2026-01-01T00:01:00Z"))
        .decisions()
        .stream()
        .anyMatch(d -> !d.activeOn().isEmpty());
  }

  @Test
  void instanceThatItsMonitorDoesNotFindHasFailed() {
    OperationRecord lost = ended("monitor", OFTEN, OcfExitCode.NOT_RUNNING, OcfExitCode.OK);
    assertThat(after(STARTED, lost)).isEqualTo(State.FAILED);
  }
}
