package ha.core.api.status;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.Optional;

/** Problems of resources that the plan does not report. */
public interface ServiceProblems {
  /** The leader does not start a planned operation yet, because that would not be safe. */
  record ActionDeferred(String operation, ResourceId resource, NodeName node, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "%s of %s on %s is deferred: %s".formatted(operation, resource, node, cause))
          .next("the operation starts when this reason no longer applies")
          .subject(operation);
    }
  }

  /** A resource runs, but its agent reports it as degraded. */
  record ResourceDegraded(ResourceId resource, NodeName node, String agent, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("%s is degraded on %s: %s".formatted(resource, node, cause))
          .next("it keeps running")
          .fixes(
              agent.equals("drbd")
                  ? Fix.hactl("drbd", "status")
                  : Fix.advice("fix the cause that the agent reports"))
          .needsAction(true);
    }
  }

  /** A location rule keeps a resource stopped because of the state of a UPS. */
  record WaitingForPower(ResourceId resource) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(resource + " is stopped by a UPS rule")
          .next("it starts when the UPS is on mains power and has recharged")
          .fixes(Fix.hactl("explain", resource));
    }
  }

  /** A promotable clone runs without a promoted instance. */
  record ResourceNotPromoted(ResourceId resource, Optional<String> cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource
                  + " is running but not promoted on any node"
                  + cause.map(why -> ": " + why).orElse(""))
          .next("it is promoted as soon as one of its instances is eligible")
          .fixes(Fix.hactl("explain", resource))
          .needsAction(true);
    }
  }

  /** A running resource could not fail over to a node, because a prerequisite is missing there. */
  record FailoverNodeUnsuitable(ResourceId resource, NodeName node, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(resource + " cannot run on " + node + ": " + cause)
          .next(
              "the cluster prefers other nodes for this resource; "
                  + node
                  + " checks again every 30 s")
          .fixes(
              Fix.advice("fix this on " + node),
              Fix.advice("add 'avoids: {%s: never}' to the resource".formatted(node)))
          .needsAction(true);
    }
  }
}
