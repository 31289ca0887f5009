package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.vm.HostReport;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;

/** The number of virtual CPUs that a VM's agent has reported as a node attribute. */
public final class ReportedCpus {
  /** Not "cpu": VirtualDomain reports that name, and released versions ignore its value. */
  public static final String KIND = "vcpus";

  private ReportedCpus() {}

  /**
   * Empty if no agent has reported it.
   *
   * @param attributes the attributes of each node
   */
  public static OptionalLong of(
      ResourceId resource, Collection<? extends Map<String, String>> attributes) {
    return HostReport.largestNeed(KIND, resource, attributes);
  }
}
