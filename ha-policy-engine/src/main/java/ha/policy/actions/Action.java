package ha.policy.actions;

import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A candidate action. After the orderings are applied, {@link #required} and {@link #runnable}
 * determine whether it is planned.
 */
public final class Action {
  public enum Kind {
    OPERATION,
    MILESTONE,
    FENCE,
    UNFENCE,
    CLEAR_FAILURES,
    FORGET,
    CANCEL,
    RELEASE
  }

  public final int id;
  public Kind kind;
  public final @Nullable Resource resource;
  public final String operation;
  public final Duration interval;
  public final @Nullable Node node;

  public boolean required;

  public boolean runnable = true;

  /** True if nothing is executed, because another action implies this one or it is a milestone. */
  public boolean pseudo;

  /** Part of the plan even though nothing requires it, such as a start that is already running. */
  public boolean always;

  /** Never part of the plan. */
  public boolean dropped;

  /** May be done as part of a live migration. */
  public boolean migratable;

  /** Waits until nodes that may run the resource are fenced. */
  public boolean needsFencing;

  public int expectedExitCode;
  public int requiredRunnable;
  public @Nullable Node migrationSource;
  public @Nullable Node migrationTarget;
  public FenceMode fenceMode = FenceMode.REBOOT;
  private @Nullable SortedMap<String, String> environment;

  /** Why the action is required. */
  public @Nullable Reason reason;

  /** Why the action is not runnable. */
  public @Nullable Reason obstacle;

  /** Initial capacity 0, because most actions are probes, which have no predecessors. */
  public final List<Ordering> incoming = new ArrayList<>(0);

  public final List<Ordering> outgoing = new ArrayList<>(4);

  Action(
      int id,
      Kind kind,
      @Nullable Resource resource,
      String operation,
      Duration interval,
      @Nullable Node node) {
    this.id = id;
    this.kind = kind;
    this.resource = resource;
    this.operation = operation;
    this.interval = interval;
    this.node = node;
    this.pseudo = kind == Kind.MILESTONE;
  }

  /** The variables that the agent receives in addition to its parameters. */
  public SortedMap<String, String> environment() {
    return environment == null ? Collections.emptySortedMap() : environment;
  }

  /** Sets an environment variable for the agent. */
  public void tell(String variable, String value) {
    if (environment == null) {
      environment = new TreeMap<>();
    }
    environment.put(variable, value);
  }

  /** Marks the action as required. Keeps the first reason. */
  public void require(Reason why) {
    if (!required) {
      required = true;
      if (reason == null) {
        reason = why;
      }
    }
  }

  /** Marks the action as not runnable. Keeps the first reason. */
  public void forbid(Reason why) {
    if (runnable) {
      runnable = false;
      obstacle = why;
    }
  }

  /** Whether it becomes part of the plan. */
  public boolean planned() {
    return !dropped && runnable && (always || required);
  }

  /** A description for use in reasons, such as {@code start of web on alice}. */
  public String describe() {
    return operation
        + (resource == null ? "" : " of " + resource)
        + (node == null ? "" : " on " + node);
  }

  @Override
  public String toString() {
    return (resource == null ? "" : resource + "_")
        + operation
        + "_"
        + interval.toMillis()
        + (node == null ? "" : "@" + node)
        + (required ? " required" : "")
        + (runnable ? "" : " unrunnable")
        + (pseudo ? " pseudo" : "");
  }
}
