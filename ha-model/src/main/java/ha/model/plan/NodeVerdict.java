package ha.model.plan;

import ha.model.NodeName;
import ha.model.Score;
import java.util.List;

/** A node's total score for an instance, and its contributions in the order added. */
public record NodeVerdict(NodeName node, Score score, List<Reason> contributions) {
  public NodeVerdict {
    contributions = List.copyOf(contributions);
  }
}
