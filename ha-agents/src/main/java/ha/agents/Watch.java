package ha.agents;

import ha.model.NodeName;

/** A subscription to the events of one running resource. Closing it does not stop the resource. */
@FunctionalInterface
public interface Watch extends AutoCloseable {
  /** For agents that detect no events between monitors. */
  Watch NONE = () -> {};

  /** Called when a node was fenced or manually confirmed off. Must return immediately. */
  default void nodeIsOff(NodeName node) {}

  @Override
  void close();
}
