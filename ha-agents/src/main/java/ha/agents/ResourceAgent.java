package ha.agents;

/**
 * Starts, stops and monitors one kind of resource.
 *
 * <ul>
 *   <li>Starting a running resource and stopping a stopped resource both succeed.
 *   <li>A monitor of a stopped resource returns {@link AgentResult.NotRunning}.
 *   <li>Stop and monitor work even if the resource's own configuration is missing.
 *   <li>If the state cannot be determined, the result is {@link AgentResult.Unknown}. Start, stop,
 *       monitor, reload and validate are then retried until they time out.
 *   <li>Each call has its own thread, which is interrupted after the deadline. Calls for one
 *       resource never overlap, except for validate.
 *   <li>Any exception other than {@link WrongParameter} is a bug.
 * </ul>
 */
public interface ResourceAgent {
  /** Returns the agent's metadata. May run a program, and so take seconds. */
  AgentDescription describe();

  /** Starts the resource, and returns when it is ready. */
  AgentResult start(AgentCall call) throws InterruptedException;

  /** Stops the resource, and returns when it has stopped completely. */
  AgentResult stop(AgentCall call) throws InterruptedException;

  /**
   * Stops the resource by force after {@link #stop} has failed. Must not affect other resources.
   * The call gets the full stop timeout again.
   */
  default AgentResult forceStop(AgentCall call) throws InterruptedException {
    return stop(call);
  }

  /**
   * True if a monitor result of {@link AgentResult.NotRunning} proves that the resource has stopped
   * completely, even after a failed stop. This requires an authoritative source, such as the mount
   * table or the hypervisor, rather than a status that the service reports.
   */
  default boolean provesStopped() {
    return false;
  }

  /** Checks the state of the resource without changing it. */
  AgentResult monitor(AgentCall call) throws InterruptedException;

  /** Changes the role from unpromoted to promoted. */
  default AgentResult promote(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Changes the role from promoted to unpromoted. */
  default AgentResult demote(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Receives a notification before or after an operation on the other instances. */
  default AgentResult notify(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Run on the source: moves the running resource to the target. */
  default AgentResult migrateTo(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Run on the target after {@link #migrateTo}: makes sure that the resource has arrived. */
  default AgentResult migrateFrom(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Applies changed parameters without a restart. */
  default AgentResult reload(AgentCall call) throws InterruptedException {
    return AgentResult.unimplemented(call.operation());
  }

  /** Checks the parameters as far as that is possible on this node. */
  default AgentResult validate(AgentCall call) throws InterruptedException {
    return AgentResult.OK;
  }

  /**
   * Reports changes of a running resource to {@code observer} between monitors. Called after a
   * start or monitor that found the resource active.
   */
  default Watch watch(AgentCall call, Observer observer) {
    return Watch.NONE;
  }

  /**
   * Sets the attributes in {@code call.attributes()} that a successful start would set, and has no
   * other effect. Simulations use them to predict what the cluster would do.
   */
  default void forecast(AgentCall call) {}

  /** Runs the operation of {@code call}. */
  default AgentResult perform(AgentCall call) throws InterruptedException {
    try {
      return switch (call.operation()) {
        case START -> start(call);
        case STOP -> stop(call);
        case FORCE_STOP -> forceStop(call.asking(Operation.STOP));
        case MONITOR -> monitor(call);
        case PROMOTE -> promote(call);
        case DEMOTE -> demote(call);
        case NOTIFY -> notify(call);
        case MIGRATE_TO -> migrateTo(call);
        case MIGRATE_FROM -> migrateFrom(call);
        case RELOAD -> reload(call);
        case VALIDATE -> validate(call);
      };
    } catch (WrongParameter e) {
      return AgentResult.invalid(String.valueOf(e.getMessage()));
    }
  }
}
