package ha.model.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * The planned change of one instance.
 *
 * @param from where it is active now
 * @param to where it will be
 * @param activeOn every node where it is active now; more than one is a fault or a migration
 * @param blocked true if the change waits for something that the cluster does not do automatically
 * @param reasons the decisive reason comes first
 * @param nodes for every node considered: its score and what contributed to it
 */
public record Decision(
    ResourceId resource,
    ResourceId base,
    Kind kind,
    Optional<NodeName> from,
    Optional<NodeName> to,
    List<NodeName> activeOn,
    boolean blocked,
    List<Reason> reasons,
    List<NodeVerdict> nodes) {
  public Decision {
    activeOn = List.copyOf(activeOn);
    reasons = List.copyOf(reasons);
    nodes = List.copyOf(nodes);
  }

  /** The rule of the reason for {@link #awaitsMigration}. */
  public static final String AWAITS_MIGRATION = "awaits-migration";

  /** The rule of a typed VM's stop for a higher priority. */
  public static final String DISPLACED = "displaced";

  /** The rule of a node that has too little memory for a typed VM. */
  public static final String MEMORY = "memory";

  /** The rule of a node that is possible for a typed VM, but was not chosen. */
  public static final String VM_PLACEMENT = "vm-placement";

  /** Whether the resource is left as it is until a migration ends. A new plan must follow then. */
  public boolean awaitsMigration() {
    return reasons.stream().anyMatch(reason -> reason.rule().equals(AWAITS_MIGRATION));
  }

  /** The kind of change. */
  public enum Kind {
    STAY,
    REMAIN_STOPPED,
    START,
    STOP,
    RESTART,
    RECOVER,
    MOVE,
    MIGRATE,
    PROMOTE,
    DEMOTE,
    RE_PROMOTE,
    RELOAD
  }
}
