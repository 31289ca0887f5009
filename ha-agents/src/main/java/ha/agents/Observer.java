package ha.agents;

/**
 * Receives the events that an agent detects for a running resource between monitors. Thread-safe.
 * Calls have no effect after the watch is closed.
 */
@FunctionalInterface
public interface Observer {
  /**
   * Reports that the resource has exited, with the result that a monitor would return. Call this at
   * most once, as the last event.
   */
  void ended(AgentResult result);

  /** Requests an early monitor because the state may have changed. Repeated calls are merged. */
  default void changed() {}
}
