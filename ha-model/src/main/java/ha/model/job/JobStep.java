package ha.model.job;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One step of a job. Running it again has no further effect, so a node repeats it after a crash.
 *
 * @param nodes the nodes that run it at the same time; empty if the leader runs it on the cluster
 *     state
 */
public record JobStep(JobAction action, ResourceId volume, List<NodeName> nodes) {
  public JobStep {
    nodes = List.copyOf(nodes);
  }

  public String text() {
    String where =
        nodes.stream()
            .map(NodeName::value)
            .collect(Collectors.joining(action.needsOneNode() ? " or " : " and "));
    return action.text(volume) + (where.isEmpty() ? "" : " (" + where + ")");
  }
}
