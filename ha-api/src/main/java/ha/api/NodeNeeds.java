package ha.api;

import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.GuestDigest;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** The resources whose prerequisites a node should check, with their agents' input. */
public record NodeNeeds(List<Need> needs) {
  public NodeNeeds {
    needs = List.copyOf(needs);
  }

  /** How long a node may take for its checks. A hypervisor needs longer than other agents. */
  public Duration timeLimit() {
    return Duration.ofMillis(
        needs.stream().anyMatch(need -> GuestDigest.appliesTo(need.agent())) ? 12_000 : 2500);
  }

  /**
   * One resource.
   *
   * @param parameters the agent's parameters, with rules evaluated
   * @param environment further variables for the agent
   */
  public record Need(
      ResourceId resource,
      AgentRef agent,
      SortedMap<String, String> parameters,
      SortedMap<String, String> environment) {
    public Need {
      parameters = FixedMap.copyOf(parameters);
      environment = FixedMap.copyOf(environment);
    }
  }
}
