package ha.simulation.world;

import ha.model.plan.PlannedAction;
import java.time.Duration;

/** Receives the events that can stop a VM, or justify its stop. */
public interface GuestObserver {
  /** The daemon passes an operation to its executor. */
  default void ordered(
      SimulatedDaemon daemon, PlannedAction.Operation action, boolean withoutLeader) {}

  /** The agent is called. */
  default void begins(SimulatedDaemon daemon, PlannedAction.Operation action) {}

  /** The daemon receives the agent's result. */
  default void ended(SimulatedDaemon daemon, PlannedAction.Operation action, Outcome outcome) {}

  /** The daemon is asked to exit. */
  default void shutsDown(SimulatedDaemon daemon) {}

  /** The other nodes will miss the heartbeats of this host for that long. */
  default void unreachable(Machine host, Duration span) {}

  /** The host's daemon is killed, and starts again after that time. */
  default void crashed(Machine host, Duration restart) {}

  /** A fence is about to cut the power. */
  default void fenced(Machine host) {}
}
