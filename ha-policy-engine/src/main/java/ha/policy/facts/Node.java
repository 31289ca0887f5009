package ha.policy.facts;

import ha.model.NodeName;
import ha.model.definition.NodeDefinition;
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

/** A node during one decision. */
public final class Node {
  /** How a node takes part. */
  public enum Kind {
    /** By itself. */
    MEMBER,
    /** Through a connection that some member holds. */
    REMOTE,
    /** Like a remote node, but it lives in a container that the cluster runs. */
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

  /** Operations can be run there. */
  public boolean online;

  /** Must be fenced before what it may hold is taken over. */
  public boolean unclean;

  public boolean pending;
  public boolean standby;
  public boolean standbyOnFail;
  public boolean maintenance;
  public boolean shutdown;
  public boolean unseen;

  /** The connection through which it is reached. */
  public Optional<Resource> connection = Optional.empty();

  /** What ran there is not certain to be gone before it was fenced or its container ended. */
  public boolean doubtful;

  /** Whether resources are looked for there. */
  public boolean discovery = true;

  /** Why it must be fenced. */
  public @Nullable String fenceReason;

  /** True if that reason is that it became unreachable. */
  public boolean lost;

  /** Resources active there. */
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

  /** Operations that it remembers, oldest first; none where nothing is known of it. */
  public List<OperationRecord> history() {
    return state.map(NodeState::history).orElse(List.of());
  }

  /** Failures recorded here of resources with this name, instance numbers aside. */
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

  /** The container in which this guest lives; none of any other node. */
  public Optional<Resource> container() {
    return connection.flatMap(through -> through.container);
  }

  /** Whether it can be told something and is not going to be fenced. */
  public boolean sound() {
    return online && !unclean;
  }

  /** Whether resources may run there at all. */
  public boolean available() {
    return online && !shutdown && !unclean && !standby && !maintenance && !pending;
  }

  /** Why no resource may run there; empty if it may. */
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

  /** That it must be fenced, and why. */
  public Unavailable mustBeFenced() {
    return new Unavailable(
        name,
        lost ? Because.LOST : Because.MUST_BE_FENCED,
        fenceReason == null ? "its state is unknown" : fenceReason);
  }

  /** That it takes no part, and how it stands. */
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
