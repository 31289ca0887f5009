package ha.core.api;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Builds operation records. */
public final class Ended {
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  private Ended() {}

  /** An operation that ended with the expected {@code exitCode}. */
  public static OperationRecord well(
      String resource, String agent, String operation, int call, int exitCode) {
    return with(resource, agent, operation, Duration.ZERO, call, exitCode, exitCode);
  }

  public static OperationRecord with(
      String resource,
      String agent,
      String operation,
      Duration interval,
      int call,
      int exitCode,
      int expected) {
    OperationRecord.Status done = OperationRecord.Status.DONE;
    return as(done, resource, agent, operation, interval, call, exitCode, expected);
  }

  public static OperationRecord as(
      OperationRecord.Status status,
      String resource,
      String agent,
      String operation,
      Duration interval,
      int call,
      int exitCode,
      int expected) {
    return new OperationRecord(
        new OperationKey(new ResourceId(resource), operation, interval),
        AgentRef.builtIn(agent),
        call,
        new OperationRecord.Answer(status, exitCode, expected, ""),
        OperationRecord.Timing.of(Optional.of(AT), Optional.empty()));
  }
}
