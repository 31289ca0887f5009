package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.ownership.VmDiskSource;
import ha.model.snapshot.GuestDigest;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * The resources whose prerequisites a node should check, with their agents' input.
 *
 * @param vms the VMs whose disks it should locate
 * @param drbdResources the names in {@code drbd.conf} whose fencing policy it should check
 */
public record NodeNeeds(
    List<Need> needs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmDiskSource> vms,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> drbdResources) {
  public NodeNeeds {
    needs = List.copyOf(needs);
    vms = List.copyOf(vms);
    drbdResources = List.copyOf(drbdResources);
  }

  public NodeNeeds(List<Need> needs) {
    this(needs, List.of(), List.of());
  }

  /** How long a node may take for its checks. A hypervisor needs longer than other agents. */
  public Duration timeLimit() {
    boolean slow =
        !vms.isEmpty()
            || !drbdResources.isEmpty()
            || needs.stream().anyMatch(need -> GuestDigest.appliesTo(need.agent()));
    return Duration.ofMillis(slow ? 12_000 : 2500);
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
