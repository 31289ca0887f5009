package ha.membership.agreement;

import ha.model.NodeName;
import java.time.Duration;

/** Selects the nodes whose crashed daemon is worth waiting for. Called only after a failure. */
public interface RestartPolicy {
  /** Whether any node of this cluster could get a grace period, wherever its resources run. */
  boolean isPossible();

  /**
   * The grace period of the node; zero for none.
   *
   * @param mayFenceBack behind a firewall, the node would use the time to fence this one
   */
  Duration period(NodeName node, boolean mayFenceBack);
}
