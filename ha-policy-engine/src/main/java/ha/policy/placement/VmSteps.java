package ha.policy.placement;

import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.vms.VmProblem.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of the typed VMs that the actions must carry out.
 *
 * @param tight the nodes on which not all VMs fit
 * @param contested true if a VM stays off, or stops, because of another one
 */
public record VmSteps(List<VmStep> steps, List<Wait> waits, List<Node> tight, boolean contested) {
  static final VmSteps NONE = new VmSteps(List.of(), List.of(), List.of(), false);

  /**
   * The step of one VM.
   *
   * @param source the node that it leaves, if any
   * @param displaced true if it stops for a higher priority
   */
  public record VmStep(
      Resource vm, List<Resource> volumes, Step step, @Nullable Node source, boolean displaced) {}

  /** See {@link ha.policy.vms.VmPlan.Wait}. */
  public record Wait(VmStep entering, VmStep other, boolean arrival) {}
}
