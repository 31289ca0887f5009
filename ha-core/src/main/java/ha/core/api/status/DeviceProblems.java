package ha.core.api.status;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.time.Duration;

/** Problems of fence devices and watchdogs. */
public interface DeviceProblems {
  /**
   * The latest check of a device, or the latest attempt to fence with it, failed.
   *
   * @param fencing whether the cluster is trying to fence the node
   * @param watchdog whether the device needs the node's watchdog
   */
  record FenceDeviceFailed(
      DeviceId device,
      NodeName node,
      NodeName checkedBy,
      String cause,
      boolean fencing,
      boolean watchdog)
      implements ProblemKind {
    @Override
    public Message message() {
      String check =
          watchdog
              ? "fix the cause that 'journalctl -u had -g watchdog' shows on " + node
              : "check the device's address, account and cable";
      // The survivor of two nodes has no leader while it fences, and the test needs one.
      return Message.of(
              "fence device %s cannot fence %s: %s (tried from %s)"
                  .formatted(device, node, cause, checkedBy))
          .next(fencing ? "fencing is retried" : "the cluster will check the device again")
          .fixes(
              fencing
                  ? Fix.advice(check)
                  : Fix.hactl("fence", "test", node).after(check + ", then run"))
          .needsAction(true)
          .subject(device.value());
    }
  }

  /** In a two-node cluster, the second node may start fencing before its own power is cut. */
  record FenceDelayTooShort(String devices, Duration delay, Duration latency, Duration needed)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "fence-delay %s is too short for %s, which took %s to cut the power: a network split may power off both nodes"
                  .formatted(Durations.text(delay), devices, Durations.rounded(latency)))
          .fixes(
              Fix.hactl("config", "edit")
                  .after(
                      "set 'fence-delay' to at least %s in the cluster section"
                          .formatted(Durations.text(needed))))
          .subject(devices);
    }
  }

  /** A node's watchdog may expire during a leader election. */
  record WatchdogTimeoutTooShort(NodeName node, Duration timeout, Duration needed)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "watchdog-timeout %s of %s is too short for the failure detection timeout: a failure of the leader may reset %2$s too"
                  .formatted(Durations.text(timeout), node))
          .fixes(
              Fix.advice(
                  "set 'watchdog-timeout' to at least %s in had.yaml on %s, then restart the daemon there"
                      .formatted(Durations.text(needed), node)));
    }
  }

  /** A node cannot be fenced through its fence disk. */
  record FenceDiskUnreadable(NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(node + " cannot read its fence disk reliably")
          .next("the disk counts as a fence device again when it has worked for a minute")
          .fixes(
              Fix.run("journalctl", "-u", "had", "-g", "fence disk")
                  .after("check the NAS or disk; for the cause, run on " + node));
    }
  }

  /** A fence disk answers reads, but could not store a fence message. */
  record FenceDiskUnwritable(NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(node + " cannot write to its fence disk reliably")
          .next(new FenceDiskUnreadable(node).message().next())
          .fixes(
              Fix.run("journalctl", "-u", "had", "-g", "fence disk")
                  .after(
                      "check whether the NAS or disk is full, read-only or busy; for the cause, run"
                          + " on "
                          + node));
    }
  }
}
