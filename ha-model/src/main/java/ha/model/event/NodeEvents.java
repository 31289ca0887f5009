package ha.model.event;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.message.Described;
import ha.model.outage.Elapsed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** History events about nodes, links and fencing. */
public interface NodeEvents {
  /** Released daemons look for the first word and for the names in this text. */
  record TermBegan(Term term, NodeName leader, List<NodeName> members) implements Described {
    @Override
    public String text() {
      return "term %s began, leader %s, members %s"
          .formatted(
              term, leader, members.stream().map(NodeName::value).collect(Collectors.joining(" ")));
    }
  }

  record NodeJoined(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " joined the cluster";
    }
  }

  record NodeAdded(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " was added to the configuration and has not joined yet";
    }
  }

  record NodeLeft(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " left the cluster";
    }
  }

  record ResourcesLeftRunning(NodeName node, List<ResourceId> resources) implements Described {
    @Override
    public String text() {
      return resources.isEmpty()
          ? node + " is leaving the cluster with no resource running"
          : node
              + " is leaving the cluster; these resources keep running on that node: "
              + resources.stream().map(ResourceId::value).collect(Collectors.joining(", "));
    }
  }

  /** The node no longer depends on the witness. */
  record SurvivorHasQuorum(NodeName node, NodeName peer) implements Described {
    @Override
    public String text() {
      return node + " keeps quorum even without the witness, until " + peer + " rejoins";
    }
  }

  /** The timeout is absent if the node has no watchdog any more. */
  record WatchdogChanged(NodeName node, Optional<Duration> timeout) implements Described {
    @Override
    public String text() {
      return timeout
          .map(time ->
              "the watchdog of "
                  + node
                  + " is active, with a maximum reset time of "
                  + time.toSeconds()
                  + " s")
          .orElse("the watchdog of " + node + " is no longer active");
    }
  }

  /**
   * The time of this event is that of the node's last heartbeat, if that is known.
   *
   * @param cause a constant of {@code NodeLoss.Cause}; empty if an older version recorded the loss
   */
  record NodeLost(NodeName node, String cause, String reason, Instant detected)
      implements Described {
    @Override
    public String text() {
      return node + " lost: " + reason;
    }
  }

  record LinkFailed(NodeName from, NodeName node, int link) implements Described {
    @Override
    public String text() {
      return "link " + link + " between " + from + " and " + node + " failed";
    }
  }

  record LinkRestored(NodeName from, NodeName node, int link, Duration downtime)
      implements Described {
    @Override
    public String text() {
      return "link %d between %s and %s works again after %s"
          .formatted(link, from, node, Elapsed.text(downtime));
    }
  }

  record FenceRequested(NodeName node, boolean test, boolean stayOff, String reason)
      implements Described {
    @Override
    public String text() {
      return (test ? "a fence test of " : "fencing of ")
          + node
          + " was requested"
          + (stayOff ? ", without a power-on" : "")
          + EventText.because(reason);
    }
  }

  /** Released daemons look for this text. */
  record LeaderAsksForFence(NodeName node, String reason) implements Described {
    @Override
    public String text() {
      return node + " asks to be fenced: " + reason;
    }
  }

  record FenceStarted(NodeName node, String reason) implements Described {
    @Override
    public String text() {
      return "fencing " + node + EventText.because(reason);
    }
  }

  record FenceFailed(NodeName node, String device, String reason) implements Described {
    @Override
    public String text() {
      return "fencing "
          + node
          + " failed: "
          + reason
          + (device.isEmpty() ? "" : " (" + device + ")");
    }
  }

  record FenceAborted(NodeName node, String confirmedBy) implements Described {
    @Override
    public String text() {
      return "the attempt to fence "
          + node
          + " was aborted: "
          + confirmedBy
          + " confirmed that the node is powered off";
    }
  }

  /**
   * A node is confirmed off.
   *
   * @param device empty if a person confirmed it
   * @param poweredOff false if the node was off already; absent if the device has no power control
   */
  record FenceConfirmed(NodeName node, String device, Optional<Boolean> poweredOff, String detail)
      implements Described {
    @Override
    public String text() {
      if (device.isEmpty()) {
        return node
            + " is powered off: confirmed manually"
            + (detail.isEmpty() ? "" : " (" + detail + ")");
      }
      return node
          + " is off: "
          + poweredOff
              .map(off ->
                  off
                      ? "fenced by " + device
                      : device + " reports that the node was already powered off")
              .orElse(detail + " (" + device + ")");
    }
  }

  /** The node may have been on already, for example if a restarted daemon repeats the power-on. */
  record NodePoweredOn(NodeName node) implements Described {
    @Override
    public String text() {
      return node + " is powered on";
    }
  }

  record NodeNotPoweredOn(NodeName node, String reason) implements Described {
    @Override
    public String text() {
      return node + " stays off: " + reason;
    }
  }
}
