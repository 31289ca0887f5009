package ha.core.api;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.core.api.status.StatusBuilder;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.SourcePosition;
import ha.model.outage.Elapsed;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Explains a resource or node while there is no leader and therefore no plan. It reports what this
 * node knows: its own resources, the last recorded placement, and the open outages.
 */
final class LeaderlessExplanation {
  private final ApiView view;
  private final Definitions definitions;
  private final OutageLog outages;

  /** With more than two nodes, the unreachable ones may have a leader and run the services. */
  private final boolean othersMayLead;

  LeaderlessExplanation(ApiView view, Definitions definitions) {
    this.view = view;
    this.definitions = definitions;
    this.outages = CurrentState.of(view).outages();
    this.othersMayLead = Electorate.of(definitions).otherOfTwo(view.self()).isEmpty();
  }

  /** One answer for each primitive that the name means, or one for a node; empty if unknown. */
  List<Answer> about(ResourceId name) {
    ClusterStatus status = new StatusBuilder(view).build();
    List<Answer> resources =
        status.allResources().stream()
            .filter(resource -> isNamed(resource, name))
            .flatMap(resource -> resource.all().stream())
            .filter(resource -> resource.children().isEmpty())
            .distinct()
            .map(this::resource)
            .toList();
    return resources.isEmpty()
        ? definitions.nodes().keySet().stream()
            .filter(node -> node.value().equals(name.value()))
            .map(this::node)
            .toList()
        : resources;
  }

  private static boolean isNamed(ResourceStatus resource, ResourceId name) {
    return resource.id().equals(name) || service(resource).value().equals(name.base());
  }

  /** A clone has its own id, but its outages are recorded under the name of its primitive. */
  private static ResourceId service(ResourceStatus resource) {
    return resource.instances().stream()
        .findFirst()
        .map(instance -> new ResourceId(instance.id().base()))
        .orElse(resource.id());
  }

  private Answer resource(ResourceStatus resource) {
    ResourceId service = service(resource);
    Outage outage = outages.ongoing().get(service);
    List<Cause> causes = new ArrayList<>();
    String state;
    Assessment assessment = Assessment.WRONG;
    if (outage != null) {
      state = down(outage);
      causes.add(Cause.of(Elapsed.text(outage.duration(view.at())) + " ago: " + outage.why()));
    } else if (runsHere(resource)) {
      state = "runs on " + view.self();
      assessment = Assessment.WAITING;
    } else {
      state = notHere(resource, service);
    }
    causes.add(noLeader());
    if (othersMayLead && assessment == Assessment.WRONG) {
      causes.add(
          Cause.of(
              "the unreachable nodes may have quorum and may be running the resource; run 'hactl"
                  + " status' on those nodes"));
    }
    return new Answer(service.value(), assessment, service + " " + state, causes, List.of());
  }

  private String down(Outage outage) {
    NodeName node = outage.node();
    if (outage.unreachable()) {
      return "is unreachable, because " + outage.why();
    }
    if (outage.frozen()) {
      return "is frozen on " + node + " and cannot write";
    }
    if (othersMayLead) {
      return "last ran on "
          + node
          + (node.equals(view.self()) ? " and has stopped on this node" : "");
    }
    return outage.awaitsFencing()
        ? "is down: it ran on " + node + " and cannot start until " + node + " is confirmed off"
        : "is down and cannot start until the cluster has a leader";
  }

  private boolean runsHere(ResourceStatus resource) {
    return resource.instances().stream()
        .anyMatch(i -> i.state().runs() && i.node().equals(Optional.of(view.self())));
  }

  private String notHere(ResourceStatus resource, ResourceId service) {
    List<NodeName> last = outages.nodes(service);
    String here = "is not running on " + view.self();
    if (!last.isEmpty()) {
      return here + "; it last ran on " + Phrases.list(last);
    }
    return resource.targetRole() == Role.STOPPED
        ? here + "; its target-role is stopped"
        : here + ", and its state on other nodes is unknown";
  }

  private Answer node(NodeName node) {
    String state =
        node.equals(view.self())
            ? "is running, but has no leader"
            : switch (view.standing(node)) {
              case LOST -> "is unreachable and not yet confirmed to be powered off";
              case LEFT -> "has left the cluster";
              case FENCED -> "was fenced and has not rejoined";
              case UNSEEN -> "has never joined this cluster";
              case MEMBER, JOINING, LEAVING -> "was online when the cluster last had a leader";
            };
    return new Answer(
        node.value(), Assessment.WRONG, node + " " + state, List.of(noLeader()), List.of());
  }

  private Cause noLeader() {
    return new Cause(
        "no resource is started or moved, because there is no leader: " + view.quorum().reason(),
        SourcePosition.NONE,
        view.noLeader().error().fixes().stream().map(Remedy::of).toList());
  }
}
