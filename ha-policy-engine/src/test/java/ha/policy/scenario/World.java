package ha.policy.scenario;

import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.Plan;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.snapshot.TicketState;
import ha.policy.whatif.SnapshotAfterPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A cluster in which every action succeeds: plans are carried out on its histories. */
public final class World {
  /** One node. */
  public static final class Machine {
    public Standing standing = Standing.MEMBER;
    public final SortedMap<String, String> attributes = new TreeMap<>();
    public final List<OperationRecord> history = new ArrayList<>();
    public final List<FailureCount> failures = new ArrayList<>();
    public boolean fenceWanted;
  }

  public final SortedMap<NodeName, Machine> machines = new TreeMap<>();
  public final SortedMap<String, TicketState> tickets = new TreeMap<>();
  public boolean quorate = true;
  private static final Instant LONG_AGO = Instant.parse("2026-01-01T00:00:00Z");

  private int calls;

  public Snapshot snapshot() {
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>();
    machines.forEach((name, m) -> {
      if (m.standing != Standing.UNSEEN) {
        nodes.put(
            name,
            new NodeState(name, m.standing, m.attributes, m.history, m.failures, m.fenceWanted));
      }
    });
    return new Snapshot(quorate, nodes, tickets);
  }

  /** Adds a finished operation. */
  public void done(
      NodeName node, ResourceId id, AgentRef agent, String operation, Duration interval, int exit) {
    int expected =
        operation.equals("monitor") && interval.isZero() ? OcfExitCode.NOT_RUNNING : OcfExitCode.OK;
    if (operation.equals("monitor") && !interval.isZero() && exit == OcfExitCode.RUNNING_PROMOTED) {
      expected = exit;
    }
    record(node, id, agent, operation, interval, Status.DONE, exit, expected, null, null);
  }

  /** Adds any operation. */
  public void record(
      NodeName node,
      ResourceId id,
      AgentRef agent,
      String operation,
      Duration interval,
      Status status,
      int exit,
      int expected,
      @org.jspecify.annotations.Nullable NodeName source,
      @org.jspecify.annotations.Nullable NodeName target) {
    machine(node)
        .history
        .add(
            new OperationRecord(
                new OperationKey(id, operation, interval),
                agent,
                status == Status.PENDING ? -1 : ++calls,
                new OperationRecord.Answer(status, exit, expected, ""),
                new OperationRecord.Timing(
                    Optional.of(LONG_AGO.plusSeconds(calls)), Optional.empty(), Optional.empty()),
                new OperationRecord.Migration(
                    Optional.ofNullable(source), Optional.ofNullable(target)),
                OperationRecord.Given.UNKNOWN,
                OperationRecord.Imported.NOTHING));
  }

  public Machine machine(NodeName name) {
    return machines.computeIfAbsent(name, n -> new Machine());
  }

  /** Carries a plan out. */
  public void carryOut(Plan plan) {
    SnapshotAfterPlan.of(snapshot(), plan, LONG_AGO)
        .nodes()
        .forEach((name, state) -> {
          Machine m = machine(name);
          m.standing = state.standing();
          m.fenceWanted = state.fenceWanted();
          m.attributes.clear();
          m.attributes.putAll(state.attributes());
          m.failures.clear();
          m.failures.addAll(state.failures());
          m.history.clear();
          m.history.addAll(state.history());
          m.history.forEach(op -> calls = Math.max(calls, op.callId()));
        });
  }
}
