package ha.model.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/** One action of a plan. */
public sealed interface PlannedAction {
  Reason reason();

  /**
   * Runs an operation of an agent.
   *
   * @param resource instance to run it for
   * @param base the same without instance number, where the clone is anonymous
   * @param operation {@code start}, {@code stop}, {@code monitor} …
   * @param interval zero: once
   * @param timeOpen true if no timeout is configured; the agent's suggestion then applies, with
   *     {@code timeout} as the minimum
   * @param expectedExitCode the exit code that means success
   * @param parameters for the agent, rules evaluated
   * @param ownParameters the parameters that are specific to this operation
   * @param environment further variables for the agent, such as notify lists
   * @param timeoutsAllowed the number of consecutive timeouts tolerated for a recurring monitor
   * @param force whether a failed stop is retried once with force
   */
  record Operation(
      ResourceId resource,
      ResourceId base,
      AgentRef agent,
      String operation,
      NodeName node,
      Duration interval,
      Duration timeout,
      @JsonSetter(nulls = Nulls.AS_EMPTY) boolean timeOpen,
      int expectedExitCode,
      SortedMap<String, String> parameters,
      SortedMap<String, String> ownParameters,
      SortedMap<String, String> environment,
      Optional<NodeName> migrationSource,
      Optional<NodeName> migrationTarget,
      int timeoutsAllowed,
      boolean force,
      Reason reason)
      implements PlannedAction {
    /** Variable that says whether a notification comes {@code pre} or {@code post} its step. */
    public static final String NOTIFY_TYPE = "OCF_RESKEY_CRM_meta_notify_type";

    public Operation {
      parameters = FixedMap.copyOf(parameters);
      ownParameters = FixedMap.copyOf(ownParameters);
      environment = FixedMap.copyOf(environment);
    }

    public OperationKey key() {
      return new OperationKey(resource, operation, interval);
    }
  }

  /** Ends a recurring operation. */
  record CancelRecurring(
      ResourceId resource, String operation, Duration interval, NodeName node, Reason reason)
      implements PlannedAction {}

  /** Powers a node off, off and on again, or on. */
  record Fence(NodeName node, FenceMode mode, Reason reason) implements PlannedAction {
    /** The reason without the leading "node N must be fenced". */
    public String cause() {
      return reason.meaning() instanceof Meaning.Unavailable why ? why.detail() : reason.text();
    }

    /** True if the node is fenced because it became unreachable. */
    @JsonIgnore
    public boolean isNodeLost() {
      return reason.meaning() instanceof Meaning.Unavailable why
          && why.because() == Meaning.Unavailable.Because.LOST;
    }
  }

  /** Allows a node to leave after its resources have stopped. */
  record ReleaseNode(NodeName node, Reason reason) implements PlannedAction {}

  /** Deletes a resource's history on a node, so that it is probed again. */
  record ForgetHistory(ResourceId resource, NodeName node, Reason reason)
      implements PlannedAction {}

  /** Clears fail counts. */
  record ClearFailures(ResourceId resource, NodeName node, Reason reason)
      implements PlannedAction {}

  /**
   * A no-op that other actions are ordered around.
   *
   * @param guest for {@link #FENCED}, the guest node that stopped with its container
   * @param mode for {@link #FENCED}, whether the container restarts
   */
  record Milestone(
      ResourceId resource,
      String operation,
      Optional<NodeName> guest,
      Optional<FenceMode> mode,
      Reason reason)
      implements PlannedAction {
    /** The point at which a guest is certainly gone, as if it had been fenced. */
    public static final String FENCED = "fenced";

    public Milestone(ResourceId resource, String operation, Reason reason) {
      this(resource, operation, Optional.empty(), Optional.empty(), reason);
    }
  }

  /** The power action of a fence. */
  enum FenceMode {
    REBOOT,
    OFF,
    ON
  }
}
