package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.FailureRules;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.NodeHistory;
import ha.model.OperationKey;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which failures persist after a stop, with {@code on-fail: stop}. */
final class LastingFailuresTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final String YAML =
      Samples.yaml(
          List.of(ALICE),
          """
          resources:
            web: {agent: dummy, operations: {monitor: {interval: 10s, on-fail: stop}}}
          """);

  private final NodeHistory history = new NodeHistory(List.of());
  private int calls;

  /** Adds a result. The node's clock is one minute ahead of the leader's. */
  private void ended(String operation, Duration interval, int exitCode) {
    calls++;
    Optional<Instant> began = Optional.of(EPOCH.plusSeconds(60 + calls));
    history.add(
        new OperationRecord(
            new OperationKey(WEB, operation, interval),
            AgentRef.builtIn("dummy"),
            calls,
            new OperationRecord.Answer(OperationRecord.Status.DONE, exitCode, OcfExitCode.OK, ""),
            OperationRecord.Timing.of(began, Optional.empty())));
  }

  private void done(String operation) {
    ended(operation, Duration.ZERO, OcfExitCode.OK);
  }

  /** Uses a cluster state with one monitor failure. */
  private static List<OperationRecord> lasting(NodeHistory known) {
    LedgerEntry failure =
        new LedgerEntry.OperationFailed(
            EPOCH.plusSeconds(3),
            WEB,
            ALICE,
            "monitor",
            INTERVAL,
            OcfExitCode.NOT_RUNNING,
            "",
            false,
            Optional.empty(),
            Optional.empty());
    ClusterRecord record = ClusterRecord.EMPTY.apply(new Position(Term.NONE, 1), failure);
    IndexedDefinitions indexed = new IndexedDefinitions(Samples.read(YAML).orElseThrow());
    return FailureRules.lasting(ALICE, known, indexed, record, EPOCH);
  }

  @Test
  void failureRightAfterTheStartPersistsDespiteClockSkew() {
    done("start");
    ended("monitor", INTERVAL, OcfExitCode.NOT_RUNNING);
    assertThat(lasting(history)).as("the history tells it itself").isEmpty();
    done("stop");

    assertThat(lasting(history)).hasSize(1);
    assertThat(lasting(new NodeHistory(history.reported()))).as("for the next leader").hasSize(1);
  }

  @Test
  void laterSuccessfulStartClearsTheFailure() {
    done("start");
    ended("monitor", INTERVAL, OcfExitCode.NOT_RUNNING);
    done("stop");
    done("start");
    done("stop");

    assertThat(lasting(history)).isEmpty();
  }

  /** For example, it was restarted manually while unmanaged, and is moved days later. */
  @Test
  void resourceThatWasHealthyAtStopHasNoLastingFailure() {
    done("start");
    ended("monitor", INTERVAL, OcfExitCode.NOT_RUNNING);
    ended("monitor", INTERVAL, OcfExitCode.OK);
    done("stop");

    assertThat(lasting(history)).isEmpty();
  }
}
