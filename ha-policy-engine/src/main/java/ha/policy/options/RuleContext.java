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
 * What a rule can see when it is evaluated.
 *
 * @param nodeAttributes absent where no node is involved; attribute conditions are false then
 * @param windows which are open now, as far as it was asked: cron expressions take long to read
 */
public record RuleContext(
    Instant now,
    Optional<Map<String, String>> nodeAttributes,
    Optional<AgentRef> agent,
    Optional<RuledOperation> operation,
    OwnValues resource,
    Map<Window, Boolean> windows) {
  /** An operation, and how often it recurs. */
  record RuledOperation(String name, Duration interval) {}

  /**
   * A resource's own values.
   *
   * @param groups of the resource pattern that it matched, {@code %0} first
   */
  record OwnValues(
      List<String> groups, Map<String, String> parameters, Map<String, String> options) {}

  /** Sees only the time. */
  public static RuleContext at(Instant now) {
    OwnValues none = new OwnValues(List.of(), Map.of(), Map.of());
    return new RuleContext(
        now, Optional.empty(), Optional.empty(), Optional.empty(), none, new HashMap<>());
  }

  boolean isOpen(Window window) {
    return windows.computeIfAbsent(window, w -> CronWindow.open(w, now));
  }

  /** The same, looking at a node. */
  public RuleContext onNode(Map<String, String> attributes) {
    return new RuleContext(now, Optional.of(attributes), agent, operation, resource, windows);
  }

  /** The same, looking at a resource of this agent. */
  public RuleContext forAgent(AgentRef agentRef) {
    return new RuleContext(
        now, nodeAttributes, Optional.of(agentRef), operation, resource, windows);
  }

  /** The same, looking at an operation. */
  public RuleContext forOperation(String name, Duration every) {
    RuledOperation ruled = new RuledOperation(name, every);
    return new RuleContext(now, nodeAttributes, agent, Optional.of(ruled), resource, windows);
  }

  /** The same, with a resource's own values and what of its name a pattern matched. */
  public RuleContext forResource(
      List<String> groups, Map<String, String> parameters, Map<String, String> options) {
    OwnValues values = new OwnValues(groups, parameters, options);
    return new RuleContext(now, nodeAttributes, agent, operation, values, windows);
  }
}
