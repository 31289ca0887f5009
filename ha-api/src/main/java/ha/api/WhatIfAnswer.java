package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;

/**
 * What would have come of the death of nodes once the cluster has done what it can by itself.
 *
 * @param quorum those that are left may act
 * @param fenced nodes that are switched off before anything is taken over from them
 * @param resources every resource that has an agent, with all its copies
 * @param summary one sentence
 */
public record WhatIfAnswer(
    boolean quorum, List<NodeName> fenced, List<ResourceFate> resources, String summary) {
  public WhatIfAnswer {
    fenced = List.copyOf(fenced);
    resources = List.copyOf(resources);
  }

  /**
   * What becomes of one resource.
   *
   * @param from where it runs now
   * @param to where it runs then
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
    /** It is not touched; also one that does not run now. */
    STAYS,
    /** It runs on other nodes than now. */
    MOVES,
    /** It is stopped and started where it is. */
    RESTARTS,
    /** Some of its copies are left. */
    FEWER,
    /** It runs nowhere. */
    DOWN
  }
}
