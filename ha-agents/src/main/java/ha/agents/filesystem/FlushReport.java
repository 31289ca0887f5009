package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.model.ownership.LostFlushes;
import java.util.Optional;

/** Publishes {@link LostFlushes} for the verdict. */
record FlushReport(ClusterView cluster, AgentCall call) {
  /** Compares with the cluster state, so the next monitor repeats a lost update. */
  void set(Optional<String> cause) {
    String attribute = LostFlushes.attribute(call.resource());
    if (cause.isPresent() || cluster.recordedAttribute(attribute).isPresent()) {
      call.attributes().set(attribute, cause);
    }
  }
}
