package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;

/**
 * The predicted state after a loss of nodes, once automatic recovery has finished.
 *
 * @param quorum whether the remaining nodes have quorum
 * @param fenced the nodes that are fenced before their resources are recovered
 * @param resources every primitive resource, with all its instances
 * @param summary one sentence
 */
public record WhatIfAnswer(
    boolean quorum, List<NodeName> fenced, List<ResourceFate> resources, String summary) {
  public WhatIfAnswer {
    fenced = List.copyOf(fenced);
    resources = List.copyOf(resources);
  }

  /**
   * The prediction for one resource.
   *
   * @param from the nodes on which it runs now
   * @param to the nodes on which it would run
   * @param why empty if nothing changes
   */
  public record ResourceFate(
      ResourceId name, List<NodeName> from, List<NodeName> to, Fate outcome, String why) {
    public ResourceFate {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }
  }

  /** From the mildest to the worst. */
  public enum Fate {
    /** The resource is not affected. This includes one that is already stopped. */
    STAYS,
    /** The resource moves to other nodes. */
    MOVES,
    /** The resource restarts on the same node. */
    RESTARTS,
    /** Only some of its instances remain. */
    FEWER,
    /** The resource stays down. */
    DOWN
  }
}
