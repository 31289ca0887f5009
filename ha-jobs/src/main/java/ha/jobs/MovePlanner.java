package ha.jobs;

import ha.api.FenceChecks;
import ha.api.Refusal;
import ha.api.VolumeError;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.FaultId;
import ha.model.message.Fix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Asks the scheduler whether VMs can change their servers without an interruption. */
public interface MovePlanner {
  /** For a leader that has no scheduler. */
  MovePlanner NONE =
      new MovePlanner() {
        @Override
        public List<ClusterFault> faults() {
          throw new UnsupportedOperationException();
        }

        @Override
        public void requireSpare(NodeName node) {
          throw new UnsupportedOperationException();
        }

        @Override
        public NodeDeparture departure(NodeName node) {
          throw new UnsupportedOperationException();
        }

        @Override
        public Map<ResourceId, NodeName> checked(Map<ResourceId, NodeName> targets) {
          throw new UnsupportedOperationException();
        }
      };

  /**
   * The effects of a server's clean shutdown.
   *
   * @param targets where its VMs migrate
   * @param interrupted the other resources that stop or restart
   */
  record NodeDeparture(Map<ResourceId, NodeName> targets, List<ResourceId> interrupted) {}

  /** A problem that may harm a VM, or prevent its failover. */
  record ClusterFault(FaultId id, String text) {}

  /** The current faults, the most serious first. */
  List<ClusterFault> faults();

  /** True if a verdict waits for a check that should finish soon. */
  default boolean hasPendingChecks() {
    return false;
  }

  /** The state of the node's fence devices. */
  default FenceChecks fenceChecks(NodeName node) {
    return new FenceChecks(node, List.of(), List.of());
  }

  /** True if the server has a critical hardware fault, or VMs were evacuated from it. */
  default boolean isFailing(NodeName node) {
    return false;
  }

  /** True while VMs are about to leave failing hardware. */
  default boolean isEvacuating() {
    return false;
  }

  /**
   * The VM and those that must migrate with it. Refuses if they do not fit, would break a rule, or
   * would not stay there.
   */
  default List<ResourceId> together(ResourceId vm, NodeName target) throws Refusal {
    return List.of(vm);
  }

  /** The migrations that even out the load, in an order in which each one fits. */
  default SequencedMap<ResourceId, NodeName> balance(BalanceGoal goal) {
    return new LinkedHashMap<>();
  }

  /** Refuses if a service would stay down after the loss of the node. */
  void requireSpare(NodeName node) throws Refusal;

  /** Refuses if the shutdown or the loss of the node would take a VM down. */
  NodeDeparture departure(NodeName node) throws Refusal;

  /**
   * Refuses unless all these VMs can migrate live. Adds the VMs that the scheduler would move in
   * exchange, with the servers on which they must stay.
   */
  Map<ResourceId, NodeName> checked(Map<ResourceId, NodeName> targets) throws Refusal;

  static Refusal notRedundant(String cause) {
    return new Refusal(VolumeError.CLUSTER_NOT_REDUNDANT, cause, Fix.hactl("status"));
  }
}
