package ha.membership.agreement;

import ha.model.NodeName;
import java.time.Duration;

/** Selects the nodes whose crashed daemon is worth waiting for. Called only after a failure. */
public interface RestartPolicy {
  /** Whether any node of this cluster could get a grace period, wherever its resources run. */
  boolean isPossible();

  /** The grace period of the node; zero for none. */
  Duration period(NodeName node);
}
