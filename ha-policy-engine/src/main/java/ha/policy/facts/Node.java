package ha.policy.facts;

import ha.model.NodeName;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of a node during one scheduler run. */
public final class Node {
  /** How a node is connected to the cluster. */
  public enum Kind {
    /** A full cluster member. */
    MEMBER,
    /** Reached through a connection resource that runs on a member. */
    REMOTE,
    /** A remote node inside a container that the cluster manages. */
    GUEST
  }

  public final int index;
  public final NodeName name;
  public final Standing standing;
  public final Kind kind;
  public final Map<String, String> attributes = new TreeMap<>();
  public final Map<String, Long> capacity = new TreeMap<>();
  public final Optional<NodeState> state;
  public final Optional<NodeDefinition> definition;
  private final Map<String, List<FailureCount>> failures = new HashMap<>();

  /** True if the node can run operations. */
  public boolean online;

  /** True if the node must be fenced before its resources are recovered elsewhere. */
  public boolean unclean;

  public boolean pending;
  public boolean standby;
  public boolean standbyOnFail;
  public boolean maintenance;
  public boolean shutdown;
  public boolean unseen;

  /** The connection resource of a remote or guest node. */
  public Optional<Resource> connection = Optional.empty();

  /** True if its resources may still run until it is fenced or its container is stopped. */
  public boolean doubtful;

  /** Whether resources are probed on this node. */
  public boolean discovery = true;

  /** Why it must be fenced. */
  public @Nullable String fenceReason;

  /** True if the fence reason is that the node became unreachable. */
  public boolean lost;

  /** The resources that are active on this node. */
  public final List<Resource> active = new ArrayList<>();

  public int health;

  public Node(
      int index,
      NodeName name,
      Standing standing,
      Kind kind,
      Optional<NodeState> state,
      Optional<NodeDefinition> definition) {
    this.index = index;
    this.name = name;
    this.standing = standing;
    this.kind = kind;
    this.state = state;
    this.definition = definition;
    state.ifPresent(known -> {
      for (FailureCount failure : known.failures()) {
        failures.computeIfAbsent(failure.resource().base(), base -> new ArrayList<>()).add(failure);
      }
    });
  }

  /** The recorded operations, oldest first. Empty if the node's state is unknown. */
  public List<OperationRecord> history() {
    return state.map(NodeState::history).orElse(List.of());
  }

  /** The failures of all instances of a resource on this node. */
  List<FailureCount> failuresOf(String base) {
    return failures.isEmpty() ? List.of() : failures.getOrDefault(base, List.of());
  }

  void forgetFailures() {
    failures.clear();
  }

  /** Whether it is reached through a connection. */
  public boolean remote() {
    return kind != Kind.MEMBER;
  }

  /** The container of a guest node. Empty for other nodes. */
  public Optional<Resource> container() {
    return connection.flatMap(through -> through.container);
  }

  /** Whether the node is online and does not need fencing. */
  public boolean sound() {
    return online && !unclean;
  }

  /** Whether the node may run resources. */
  public boolean available() {
    return online && !shutdown && !unclean && !standby && !maintenance && !pending;
  }

  /** Like {@link #available}, but a node in standby also keeps its replicas, unpromoted. */
  public boolean availableFor(Resource r) {
    return available() || (keepsReplicas() && isReplica(r));
  }

  /** Pacemaker's standby stops everything. So does a standby after a failure. */
  private boolean keepsReplicas() {
    return sound()
        && !shutdown
        && !standbyOnFail
        && !maintenance
        && !pending
        && !HistoryReader.isPacemakers(attributes);
  }

  private static boolean isReplica(Resource r) {
    Resource clone = r.cloneOf().orElse(r);
    return clone.promotable
        && clone.definition instanceof ResourceDefinition.Clone definition
        && definition.child() instanceof ResourceDefinition.Primitive replica
        && DrbdVolumes.isOne(replica);
  }

  /** The reason why the node may not run resources. Empty if it is available. */
  public Optional<Unavailable> unavailability() {
    if (available()) {
      return Optional.empty();
    }
    if (unclean) {
      return Optional.of(mustBeFenced());
    }
    if (!online) {
      return Optional.of(noMember());
    }
    Because because =
        pending
            ? Because.JOINING
            : shutdown
                ? Because.LEAVING
                : standbyOnFail
                    ? Because.FAILED
                    : maintenance ? Because.MAINTENANCE : Because.STANDBY;
    return Optional.of(new Unavailable(name, because));
  }

  /** Describes the node as requiring fencing, with the cause. */
  public Unavailable mustBeFenced() {
    return new Unavailable(
        name,
        lost ? Because.LOST : Because.MUST_BE_FENCED,
        fenceReason == null ? "its state is unknown" : fenceReason);
  }

  /** Describes the node as offline, with its membership state. */
  public Unavailable noMember() {
    return new Unavailable(name, Because.NO_MEMBER, standingWord());
  }

  private String standingWord() {
    return switch (standing) {
      case MEMBER -> "not connected";
      case JOINING -> "joining";
      case LEAVING -> "leaving";
      case LEFT -> "shut down";
      case LOST -> "unreachable";
      case FENCED -> "fenced";
      case UNSEEN -> "never joined";
    };
  }

  @Override
  public String toString() {
    return name.value();
  }
}
