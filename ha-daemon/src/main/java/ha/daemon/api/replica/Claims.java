package ha.daemon.api.replica;

import ha.daemon.api.view.ApiView;
import ha.daemon.api.view.InstanceStates;
import ha.daemon.controller.state.NodeReport;
import ha.daemon.controller.state.Priorities;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;

/**
 * Which of two members goes on when something on them has lost the other side and only one can. The
 * same for both, whoever asks.
 */
record Claims(ApiView situation, Definitions definitions) {

  /** What runs there counts first, then the preference, then the name. */
  boolean goesOn(NodeName node, NodeName peer) {
    int byClaim = Long.compare(claim(node), claim(peer));
    int byPreference = byClaim != 0 ? byClaim : Integer.compare(preference(node), preference(peer));
    return byPreference != 0 ? byPreference > 0 : node.compareTo(peer) < 0;
  }

  /** What is active on a node: one for each resource, and its priority. */
  private long claim(NodeName node) {
    NodeReport report = situation.reports().get(node);
    Priorities priorities = Priorities.in(definitions);
    return report == null
        ? 0
        : report.history().stream()
            .map(r -> r.resource().base())
            .distinct()
            .filter(base -> InstanceStates.of(report, base).runs())
            .mapToLong(base -> 1 + priorities.of(new ResourceId(base)))
            .sum();
  }

  private int preference(NodeName node) {
    NodeDefinition definition = definitions.nodes().get(node);
    return definition == null ? 0 : definition.preference();
  }
}
