package ha.policy.actions;

import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The actions that parameter changes require. */
final class ParameterChangeActions {
  final Map<Resource, Reason> restarts = new LinkedHashMap<>();
  final Map<Resource, Reason> reloads = new LinkedHashMap<>();

  /** Nodes that must be unfenced again because a fence device has changed. */
  final Map<Node, Reason> unfences = new LinkedHashMap<>();

  /** Recurring operations to reschedule, including some whose configuration is unchanged. */
  final Set<String> repeated;

  ParameterChangeActions(Set<String> repeated) {
    this.repeated = new HashSet<>(repeated);
  }
}
