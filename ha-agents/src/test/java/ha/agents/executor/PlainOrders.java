package ha.agents.executor;

import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds requests for an executor, as a leader would send them. */
public record PlainOrders(
    AgentRef agent,
    Map<String, String> parameters,
    int timeoutsAllowed,
    boolean force,
    boolean timeOpen) {
  public PlainOrders(String agent, Map<String, String> parameters) {
    this(AgentRef.parse(agent), parameters, 0, false, false);
  }

  public OperationRequest of(
      String id, long term, String operation, String resource, Duration interval) {
    return of(id, term, operation, resource, interval, Duration.ofSeconds(60));
  }

  OperationRequest of(
      String id,
      long term,
      String operation,
      String resource,
      Duration interval,
      Duration timeout) {
    PlannedAction.Operation action =
        new PlannedAction.Operation(
            new ResourceId(resource),
            new ResourceId(resource),
            agent,
            operation,
            ExecutorFixture.ALICE,
            interval,
            timeout,
            timeOpen,
            operation.equals("monitor") && interval.isZero()
                ? OcfExitCode.NOT_RUNNING
                : OcfExitCode.OK,
            new TreeMap<>(parameters),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            timeoutsAllowed,
            force,
            Reason.of("test", "a test wants it"));
    return new OperationRequest(id, new Term(term), action, false);
  }
}
