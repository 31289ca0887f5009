package ha.simulation.world;

import ha.membership.ledger.CorruptLedgerException;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Snapshot;
import java.time.Instant;

/** Observes and checks the true events of a simulation. */
public interface WorldObserver {
  /** A new daemon has started. */
  void born(SimulatedDaemon daemon);

  /** A daemon took a step. */
  void stepped(SimulatedDaemon daemon);

  /** A daemon knows of a new term. */
  void termBegan(SimulatedDaemon daemon);

  /** A daemon was told to run an agent. */
  void ordered(SimulatedDaemon daemon, PlannedAction.Operation action, boolean retreat);

  /** An operation was permitted, and its agent is about to run. */
  void operationBegins(
      SimulatedDaemon daemon, Term term, PlannedAction.Operation action, boolean retreat);

  /** An agent has finished. {@code outcome} is its report, and the host has the true state. */
  void operationEnded(Machine machine, PlannedAction.Operation action, Outcome outcome);

  /** A resource became active or inactive on some host. */
  void activityChanged(String resource);

  /** A daemon orders a node to be fenced. */
  void fenceOrdered(SimulatedDaemon daemon, NodeName node);

  /** A host loses power through a fence command that was sent at {@code orderedNanos}. */
  void fenced(Machine machine, Machine by, long orderedNanos);

  /** A BMC powers a machine on, by a command that another machine sent at that moment. */
  void poweredOn(Machine machine, Machine by, long orderedNanos);

  /** A machine is powered on without the cluster. */
  void poweredOnByHand(Machine machine);

  /** A machine's state directory is replaced by an older copy. */
  void restored(Machine machine);

  /** A daemon has accepted an administrator's request that a machine is to stay off. */
  void keptOff(Machine machine, SimulatedDaemon acceptedBy);

  /** A fencer has waited for a machine's watchdog, and treats the machine as reset. */
  void presumedReset(Machine machine);

  /** A fencer read that the machine is off. */
  void readOff(Machine machine);

  /** An administrator confirms that a host is off, which may be false. */
  void vouched(Machine machine);

  /** A daemon has shut down cleanly. */
  void left(SimulatedDaemon daemon, boolean recorded);

  /** A configuration change was acknowledged. */
  void acknowledged(Revision revision);

  /** A decision was made. */
  void decided(Definitions definitions, Snapshot snapshot, Instant at, Plan plan);

  /** A disk that was never tampered with cannot be read. */
  void unreadable(Machine machine, CorruptLedgerException problem);

  /** A core threw. */
  void threw(SimulatedDaemon daemon, Object event, RuntimeException problem);
}
