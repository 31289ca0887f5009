package ha.agents;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import java.util.Optional;

/**
 * Receives the node attributes that an agent sets. Methods may be called from any thread and return
 * immediately. The daemon writes the attributes to the replicated log.
 */
public interface AttributeSink {
  /** Drops everything. */
  AttributeSink NONE =
      new AttributeSink() {
        @Override
        public void set(String name, Optional<String> value) {}

        @Override
        public void promotionScore(ResourceId resource, Optional<Score> score) {}
      };

  /** Sets a transient attribute of this node; empty removes it. */
  void set(String name, Optional<String> value);

  /**
   * Asks the leader to set an attribute of any node; empty removes it. The request may be lost, so
   * check the result with {@link ClusterView#picture}.
   *
   * @param lasting whether the attribute is kept when that node is lost, leaves or reboots
   */
  default void order(NodeName node, String name, Optional<String> value, boolean lasting) {}

  /** How suitable this node's instance of {@code resource} is for promotion; empty removes it. */
  void promotionScore(ResourceId resource, Optional<Score> score);
}
