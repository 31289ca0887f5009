package ha.core.api.status;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.PlacementProblems.Exclusion;
import ha.model.plan.ResourceProblems;
import ha.model.plan.ResourceProblems.ResourceBanned;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The problems that combine the failures in a plan with the reasons that the agents reported. */
public interface FailureProblems {
  /**
   * A ban from one node.
   *
   * @param reason from the agent; empty if it is unknown
   */
  record Ban(ResourceBanned banned, String reason) {
    private String failedOn(List<NodeName> nodes) {
      return banned.failedOn(nodes) + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** For the field in JSON. */
    @Override
    public String toString() {
      return banned.node().value();
    }
  }

  /** All bans of one resource. */
  interface Bans extends ProblemKind {
    ResourceId resource();

    /** Not empty; the ban that ends first comes first. */
    List<Ban> nodes();

    /** The node, if there is only one. */
    default Optional<NodeName> node() {
      List<NodeName> all = nodes().stream().map(ban -> ban.banned().node()).distinct().toList();
      return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    /** Such as {@code failed on alice, bob: port 80 is taken}. */
    default String failures() {
      Map<String, List<Ban>> alike = new LinkedHashMap<>();
      nodes()
          .forEach(ban ->
              alike.computeIfAbsent(ban.failedOn(List.of()), _ -> new ArrayList<>()).add(ban));
      return alike.values().stream()
          .map(bans ->
              bans.getFirst()
                  .failedOn(
                      bans.stream().map(ban -> ban.banned().node()).distinct().sorted().toList()))
          .collect(Collectors.joining("; it "));
    }

    default Message banned(String text) {
      return Message.of(text)
          .next(nodes().getFirst().banned().message().next())
          .fixes(ResourceProblems.cleanupAfterRepair(resource(), node()))
          .needsAction(nodes().stream().allMatch(ban -> ban.banned().message().needsAction()));
    }

    @Override
    default SortedMap<String, String> fields() {
      SortedMap<String, String> fields = ProblemKind.super.fields();
      nodes().stream()
          .map(Ban::reason)
          .filter(reason -> !reason.isEmpty())
          .findFirst()
          .ifPresent(reason -> fields.put("reason", reason));
      return fields;
    }
  }

  /** The resource is banned from some nodes, and another node can run it. */
  record ResourceFailed(ResourceId resource, List<Ban> nodes) implements Bans {
    @Override
    public Message message() {
      return banned(resource + " " + failures());
    }
  }

  /**
   * The resource is banned from some nodes, and no other node can run it.
   *
   * @param exclusions the reasons why the other nodes cannot run it
   */
  record ResourceDownAfterFailures(ResourceId resource, List<Ban> nodes, List<Exclusion> exclusions)
      implements Bans {
    @Override
    public Message message() {
      // The cluster may retry, but every node that could run the resource has already failed.
      String others = exclusions.isEmpty() ? "" : "; " + Exclusion.text(exclusions);
      return banned(resource + " is not running: it " + failures() + others).needsAction(true);
    }
  }

  /** The resource is restarted after each failure, so the plan reports no problem. */
  record ResourceKeepsFailing(ResourceId resource, NodeName node, Score failures, String reason)
      implements ProblemKind {
    @Override
    public Message message() {
      String times = Phrases.times(failures.value());
      return Message.of(resource + " keeps failing on " + node + " (" + times + "): " + reason)
          .next(
              "the cluster restarts the resource on the same node; with a lower"
                  + " 'migration-threshold', the cluster would move it to another node")
          .fixes(ResourceProblems.cleanupAfterRepair(resource, Optional.empty()));
    }
  }
}
