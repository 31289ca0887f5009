package ha.model.event;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Coded;
import ha.model.message.Described;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.List;

/** Events of virtual machines that the cluster has not planned. */
public interface GuestEvents {
  /** The guest has shut down without a request from the cluster. */
  record GuestPoweredOff(ResourceId resource, NodeName node, boolean staysOff)
      implements Described {
    /** A monitor reports the event by giving its code as the reason for "not running". */
    public static final String EXIT_REASON = Coded.of(GuestPoweredOff.class).value();

    @Override
    public String text() {
      return "the guest %s has powered itself off on %s; ".formatted(resource, node)
          + (staysOff
              ? "it stays off until you run: hactl start "
              : "the cluster starts it again. To keep it off, run: hactl stop ")
          + resource;
    }
  }

  record VmMovedExternally(ResourceId resource, NodeName from, NodeName to) implements Described {
    @Override
    public String text() {
      return "%s was moved from %s to %s outside the cluster; the cluster now manages it there"
          .formatted(resource, from, to);
    }
  }

  /** A stop has powered off a guest that had not shut down. It is also shown as a problem. */
  record VmForcedOff(ResourceId resource, NodeName node, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("%s was powered off by force on %s: %s".formatted(resource, node, cause))
          .fixes(
              Fix.hactl("cleanup", resource)
                  .after("check the guest's data, then clear this warning"));
    }
  }

  record VmsNotMigrated(List<ResourceId> vms, NodeName node, String cause) implements Described {
    @Override
    public String text() {
      return "%s is shutting down and stops %s, because %s"
          .formatted(node, Phrases.few(vms, 5, ", "), cause);
    }
  }
}
