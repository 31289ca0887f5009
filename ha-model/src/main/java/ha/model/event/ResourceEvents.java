package ha.model.event;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Described;
import ha.model.outage.Elapsed;
import ha.model.outage.Outage;
import ha.model.plan.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** History events about resources and their outages. */
public interface ResourceEvents {
  /** The leader has planned a change. The action is a constant of {@link Decision.Kind}. */
  record ActionPlanned(
      ResourceId resource,
      Decision.Kind action,
      Optional<NodeName> from,
      Optional<NodeName> to,
      String reason)
      implements Described {
    @Override
    public String text() {
      return "decided that " + resource + " " + change() + EventText.because(reason);
    }

    private String change() {
      String target = to.map(NodeName::value).orElse("");
      String source = from.map(NodeName::value).orElse("");
      return switch (action) {
        case STAY -> "stays on " + target;
        case REMAIN_STOPPED -> "stays stopped";
        case START -> "starts on " + target;
        case STOP -> from.isEmpty() ? "stops" : "stops on " + source;
        case RESTART -> "restarts on " + target;
        case RECOVER -> recovery(source, target);
        case MOVE -> "moves from " + source + " to " + target;
        case MIGRATE -> "migrates from " + source + " to " + target;
        case PROMOTE -> "is promoted on " + target;
        case DEMOTE -> "is demoted on " + target;
        case RE_PROMOTE -> "is demoted and then promoted again on " + target;
        case RELOAD -> "reloads its parameters on " + target;
      };
    }

    private String recovery(String source, String target) {
      if (to.isEmpty()) {
        return "stops on " + source + " after its failure";
      }
      return from.isEmpty() || from.equals(to)
          ? "is recovered on " + target
          : "moves from " + source + " to " + target + " after its failure";
    }
  }

  record ServiceStarted(ResourceId service, NodeName node) implements Described {
    @Override
    public String text() {
      return service + " runs on " + node;
    }
  }

  record ServiceStopped(ResourceId service) implements Described {
    @Override
    public String text() {
      return service + " is stopped, as requested";
    }
  }

  /** Only for unplanned outages. */
  record OutageBegan(ResourceId service, Outage.Cause cause, NodeName node, String detail)
      implements Described {
    @Override
    public String text() {
      return service + " is down: " + Outage.why(cause, node, detail);
    }
  }

  /** Corrects an {@link OutageBegan}. */
  record OutageWithdrawn(ResourceId service, NodeName node) implements Described {
    @Override
    public String text() {
      return service + " was not down: it kept running while the daemon on " + node + " restarted";
    }
  }

  /** The node is absent if the service was stopped or removed instead of starting again. */
  record OutageEnded(
      ResourceId service,
      Outage.Cause cause,
      Optional<NodeName> node,
      Duration downtime,
      Duration detection,
      Duration fencing,
      Duration start)
      implements Described {
    public static OutageEnded of(Outage ended) {
      Instant end = ended.ended().orElseThrow();
      Outage.Phases phases = ended.phases(end);
      return new OutageEnded(
          ended.service(),
          ended.cause(),
          ended.resumedOn(),
          ended.duration(end),
          phases.detection(),
          phases.fencing(),
          phases.start());
    }

    @Override
    public String text() {
      if (node.isEmpty()) {
        return "%s was stopped or removed after it was down for %s"
            .formatted(service, Elapsed.text(downtime));
      }
      String parts =
          start.equals(downtime)
              ? ""
              : " (detection %s, fencing %s, start %s)"
                  .formatted(Elapsed.text(detection), Elapsed.text(fencing), Elapsed.text(start));
      return "%s runs on %s again after %s%s"
          .formatted(
              service,
              node.get(),
              Elapsed.text(downtime),
              cause.isPlanned() ? " (planned)" : parts);
    }
  }

  record OperationFailed(
      ResourceId resource, NodeName node, String operation, int exitCode, String reason)
      implements Described {
    @Override
    public String text() {
      return "%s of %s on %s failed (exit code %d)%s"
          .formatted(operation, resource, node, exitCode, EventText.because(reason));
    }
  }

  record OperationNotice(ResourceId resource, NodeName node, String operation, String notice)
      implements Described {
    @Override
    public String text() {
      return operation + " of " + resource + " on " + node + ": " + notice;
    }
  }

  record FailureCausedFence(ResourceId resource, NodeName node, String operation)
      implements Described {
    @Override
    public String text() {
      return "%s is banned from %s until you run 'hactl cleanup': the resource's %s operation failed, and this failure requires fencing the node"
          .formatted(resource, node, operation);
    }
  }

  record MonitorTimedOut(ResourceId resource, NodeName node, String reason) implements Described {
    @Override
    public String text() {
      return "the monitor operation of %s on %s timed out and is being retried%s"
          .formatted(resource, node, EventText.because(reason));
    }
  }

  record FailuresCleared(ResourceId resource, Optional<NodeName> node, String reason)
      implements Described {
    @Override
    public String text() {
      return "the failures of "
          + resource
          + node.map(n -> " on " + n).orElse("")
          + " were cleared"
          + EventText.because(reason);
    }
  }
}
