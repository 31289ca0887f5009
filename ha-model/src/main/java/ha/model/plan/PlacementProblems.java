package ha.model.plan;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The problems that a plan reports when it cannot place a resource or order its actions. */
public interface PlacementProblems {
  /** The event after which a blocked action can proceed. */
  enum WaitsFor {
    NOTHING(""),
    QUORUM("the cluster continues when it has quorum again"),
    DEPENDENCY("the cluster continues when the resource that this resource depends on is ready"),
    FENCING("the cluster continues when the node is confirmed to be powered off"),
    JOINING("the cluster continues when the node has joined");

    private final String next;

    WaitsFor(String next) {
      this.next = next;
    }
  }

  /** A problem whose fix depends on the scores of all nodes, so that the engine supplies it. */
  interface Unplaced extends ProblemKind {
    Fix fix();

    WaitsFor waitsFor();

    default Message unplaced(String text) {
      return Message.of(text)
          .next(waitsFor().next)
          .fixes(fix())
          .needsAction(waitsFor() != WaitsFor.JOINING);
    }

    @Override
    default SortedMap<String, String> fields() {
      SortedMap<String, String> fields = ProblemKind.super.fields();
      fields.remove("fix");
      return fields;
    }
  }

  /**
   * The plan cannot carry out its decision for the resource.
   *
   * @param action such as {@code start} or {@code be promoted}
   */
  record ResourceActionBlocked(
      ResourceId resource,
      String action,
      Optional<NodeName> target,
      String reason,
      WaitsFor waitsFor,
      Fix fix)
      implements Unplaced {
    @Override
    public Message message() {
      String on = target.map(node -> " on " + node).orElse("");
      return unplaced(resource + " should " + action + on + " but cannot: " + reason);
    }
  }

  /** The resource has a node, but something else keeps it stopped. */
  record ResourceCannotStart(ResourceId resource, String reason, WaitsFor waitsFor, Fix fix)
      implements Unplaced {
    @Override
    public Message message() {
      return unplaced(resource + " is stopped: " + reason);
    }
  }

  /** The deciding reason why a resource cannot run on a node. */
  record Exclusion(NodeName node, Reason reason) {
    /** Nodes with the same reason are listed together. */
    public static String text(List<Exclusion> all) {
      Map<String, List<NodeName>> nodes = new LinkedHashMap<>();
      all.forEach(e -> nodes.computeIfAbsent(e.reason.text(), _ -> new ArrayList<>()).add(e.node));
      return nodes.entrySet().stream()
          .map(e -> Phrases.list(e.getValue()) + ": " + e.getKey())
          .collect(Collectors.joining("; "));
    }

    /** For the field in JSON, such as {@code bob=location}. */
    @Override
    public String toString() {
      return node + "=" + reason.rule();
    }
  }

  /** Every node is excluded for the resource. */
  record NoEligibleNode(ResourceId resource, List<Exclusion> exclusions, WaitsFor waitsFor, Fix fix)
      implements Unplaced {
    @Override
    public Message message() {
      return unplaced(resource + " cannot run on any node: " + Exclusion.text(exclusions))
          .next("the cluster starts the resource as soon as a node can run it");
    }
  }

  /** Ordering constraints make these actions wait for each other. */
  record OrderingCycle(List<String> actions) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("ordering constraints form a cycle: " + String.join(", then ", actions))
          .fixes(
              Fix.hactl("config", "edit")
                  .after("remove one of the constraints between these actions"));
    }
  }
}
