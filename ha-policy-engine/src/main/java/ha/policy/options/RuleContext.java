package ha.policy.options;

import ha.model.definition.AgentRef;
import ha.model.definition.Rule.Expression.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs of rule evaluation.
 *
 * @param nodeAttributes empty if no node is involved, which makes attribute conditions false
 * @param windows caches whether each window is open, because cron expressions are slow to parse
 */
public record RuleContext(
    Instant now,
    Optional<Map<String, String>> nodeAttributes,
    Optional<AgentRef> agent,
    Optional<RuledOperation> operation,
    OwnValues resource,
    Map<Window, Boolean> windows) {
  record RuledOperation(String name, Duration interval) {}

  /**
   * A resource's own values.
   *
   * @param groups the capture groups of the matching resource pattern, {@code %0} first
   */
  record OwnValues(
      List<String> groups, Map<String, String> parameters, Map<String, String> options) {}

  /** A context that contains only the time. */
  public static RuleContext at(Instant now) {
    OwnValues none = new OwnValues(List.of(), Map.of(), Map.of());
    return new RuleContext(
        now, Optional.empty(), Optional.empty(), Optional.empty(), none, new HashMap<>());
  }

  boolean isOpen(Window window) {
    return windows.computeIfAbsent(window, w -> CronWindow.open(w, now));
  }

  /** Returns a copy with a node's attributes. */
  public RuleContext onNode(Map<String, String> attributes) {
    return new RuleContext(now, Optional.of(attributes), agent, operation, resource, windows);
  }

  /** Returns a copy for a resource with this agent. */
  public RuleContext forAgent(AgentRef agentRef) {
    return new RuleContext(
        now, nodeAttributes, Optional.of(agentRef), operation, resource, windows);
  }

  /** Returns a copy for an operation. */
  public RuleContext forOperation(String name, Duration every) {
    RuledOperation ruled = new RuledOperation(name, every);
    return new RuleContext(now, nodeAttributes, agent, Optional.of(ruled), resource, windows);
  }

  /** Returns a copy with a resource's values and the capture groups of its name pattern. */
  public RuleContext forResource(
      List<String> groups, Map<String, String> parameters, Map<String, String> options) {
    OwnValues values = new OwnValues(groups, parameters, options);
    return new RuleContext(now, nodeAttributes, agent, operation, values, windows);
  }
}
