package ha.daemon.alert;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Described;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.List;
import java.util.Optional;

/** The kinds of alerts that have no counterpart in the status or the history. */
public interface AlertEvents {
  record MembershipEnded(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " is no longer a member of the cluster";
    }
  }

  record OperationCompleted(
      ResourceId resource, NodeName node, String operation, String result, String reason)
      implements Described {
    @Override
    public String text() {
      return "%s of %s on %s: %s%s"
          .formatted(
              operation, resource.base(), node, result, reason.isEmpty() ? "" : "; " + reason);
    }
  }

  /** The value is absent if the attribute was removed. */
  record AttributeChanged(NodeName node, String attribute, Optional<String> value)
      implements Described {
    @Override
    public String text() {
      return "attribute "
          + attribute
          + " of "
          + node
          + value.map(v -> " was set to " + v).orElse(" was removed");
    }
  }

  record MoreOutagesEnded(List<ResourceId> services) implements Described {
    @Override
    public String text() {
      return "more outages have ended: " + Phrases.few(services, 5, ", ");
    }
  }

  record AlertTestRequested(NodeName node, String author) implements Described {
    @Override
    public String text() {
      return "test alert from " + node + ", requested by " + author + "; no action is needed";
    }
  }

  record AlertsDropped(String recipient, long total, NodeName sender) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "alerts for recipient %s were dropped (at least %s in total)"
                  .formatted(recipient, Phrases.counted(total, "alert")))
          .fixes(
              Fix.run("journalctl", "-u", "had", "--grep", "dropped")
                  .after("to read the dropped alerts, run on " + sender));
    }
  }
}
