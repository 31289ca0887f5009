package ha.core.api.status;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.time.Duration;
import java.util.List;

/** Problems of fence devices and watchdogs. */
public interface DeviceProblems {
  /**
   * The latest check of a device, or the latest attempt to fence with it, failed.
   *
   * @param fencing whether the cluster is trying to fence the node
   */
  record FenceDeviceFailed(
      DeviceId device, NodeName node, NodeName checkedBy, String cause, boolean fencing)
      implements ProblemKind {
    @Override
    public String text() {
      return "fence device %s cannot fence %s: %s (tried from %s)"
          .formatted(device, node, cause, checkedBy);
    }

    @Override
    public String next() {
      return fencing ? "fencing is retried" : "the cluster will check the device again";
    }

    @Override
    public List<Fix> fixes() {
      String check = "check the device's address, account and cable";
      // The survivor of two nodes has no leader while it fences, and the test needs one.
      return List.of(
          fencing
              ? Fix.advice(check)
              : Fix.hactl("fence", "test", node).after(check + ", then run"));
    }

    @Override
    public boolean needsAction() {
      return true;
    }

    @Override
    public String subject() {
      return device.value();
    }
  }

  /** In a two-node cluster, the second node may start fencing before its own power is cut. */
  record FenceDelayTooShort(String devices, Duration delay, Duration latency, Duration needed)
      implements ProblemKind {
    @Override
    public String text() {
      return "fence-delay %s is too short for %s, which took %s to cut the power: a network split may power off both nodes"
          .formatted(Durations.text(delay), devices, Durations.rounded(latency));
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.hactl("config", "edit")
              .after(
                  "set 'fence-delay' to at least %s in the cluster section"
                      .formatted(Durations.text(needed))));
    }

    @Override
    public String subject() {
      return devices;
    }
  }

  /** A Redfish device has no configured system, so its agent may select the wrong one. */
  record FenceDeviceAmbiguous(DeviceId device, String agent, NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return "%s has no 'systems-uri' parameter, so %s may control a system other than %s"
          .formatted(device, agent, node);
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.advice("set systems-uri"),
          Fix.hactl("fence", "test", node, "--power-cycle")
              .after("verify the device with a power cycle"));
    }

    @Override
    public String subject() {
      return device.value();
    }
  }

  /** A node's watchdog may expire during a leader election. */
  record WatchdogTimeoutTooShort(NodeName node, Duration timeout, Duration needed)
      implements ProblemKind {
    @Override
    public String text() {
      return "watchdog-timeout %s of %s is too short for the failure detection timeout: a failure of the leader may reset %2$s too"
          .formatted(Durations.text(timeout), node);
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.advice(
              "set 'watchdog-timeout' to at least %s in had.yaml on %s, then restart the daemon there"
                  .formatted(Durations.text(needed), node)));
    }
  }

  /** A node cannot be fenced through its fence disk. */
  record FenceDiskUnreadable(NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return node + " cannot read its fence disk reliably";
    }

    @Override
    public String next() {
      return "until the disk has worked for a minute, a server that loses power together with its"
          + " BMC does not fail over";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.run("journalctl", "-u", "had", "-g", "fence disk")
              .after("check the NAS or disk; for the cause, run on " + node));
    }
  }

  /** A fence disk answers reads, but could not store a fence message. */
  record FenceDiskUnwritable(NodeName node) implements ProblemKind {
    @Override
    public String text() {
      return node + " cannot write to its fence disk reliably";
    }

    @Override
    public String next() {
      return new FenceDiskUnreadable(node).next();
    }

    @Override
    public List<Fix> fixes() {
      return List.of(
          Fix.run("journalctl", "-u", "had", "-g", "fence disk")
              .after(
                  "check whether the NAS or disk is full, read-only or busy; for the cause, run on "
                      + node));
    }
  }
}
