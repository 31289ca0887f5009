package ha.setup.doctor;

import ha.model.NodeName;
import ha.model.message.Fix;
import ha.setup.doctor.FailurePrediction.VmOutcome;
import java.util.Optional;

/** The reason for a predicted outcome. The names are part of the JSON of {@code hactl doctor}. */
public enum OutcomeCause {
  UNAFFECTED(VmOutcome.CONTINUE, ""),
  FAILOVER(VmOutcome.RESTART, "on another server"),
  CONTINUES_ALONE(VmOutcome.CONTINUE, "after their writes pause for the takeover window"),
  PEER_DISK(VmOutcome.CONTINUE, "on the other server's disk"),
  PEER_DISK_UNMONITORED(VmOutcome.CONTINUE, "on the other server's disk"),
  LIVE_MIGRATION(VmOutcome.CONTINUE, "after a live migration"),
  REPLICATION_STOPS(VmOutcome.CONTINUE, "without replication"),
  DAEMON_RESTARTS(VmOutcome.CONTINUE, "while the daemon restarts"),
  NO_RESTART_GRACE(VmOutcome.RESTART, "because the server is fenced"),
  DAEMON_NOT_RESTARTED(VmOutcome.RESTART, "because the daemon is not a service"),
  HANGING_DISK_FENCED(
      VmOutcome.RESTART, "on another server after 'hanging-disk-timeout', at most once a day"),
  LAST_LINK(VmOutcome.RESTART, "if their server is the one that is fenced"),
  FENCE_SHARES_POWER(VmOutcome.WAIT_FOR_PERSON, "because nothing confirms that the server is off"),
  FENCE_FAILED(VmOutcome.WAIT_FOR_PERSON, "because no fencing level works"),
  WATCHDOG_UNARMED(VmOutcome.WAIT_FOR_PERSON, "because the server's watchdog is not armed"),
  NO_FENCING(VmOutcome.WAIT_FOR_PERSON, "because the server has no usable fence device"),
  NO_TAKEOVER_WINDOW(VmOutcome.WAIT_FOR_PERSON, "with frozen disks"),
  FROZEN(VmOutcome.WAIT_FOR_PERSON, "with frozen disks"),
  DISK_HANGS(VmOutcome.WAIT_FOR_PERSON, "with frozen disks, which the cluster reports"),
  QUORUM_LOST(VmOutcome.WAIT_FOR_PERSON, "because the cluster loses quorum"),
  NO_SPARE_SERVER(VmOutcome.WAIT_FOR_PERSON, "because no other server is available"),
  NO_REPLICA(VmOutcome.WAIT_FOR_PERSON, "because a volume has no second replica"),
  REPLICA_NOT_IN_SYNC(VmOutcome.WAIT_FOR_PERSON, "because a replica is not in sync"),
  CANNOT_RUN_ELSEWHERE(VmOutcome.WAIT_FOR_PERSON, "because a VM cannot run on another server"),
  MAINTENANCE(VmOutcome.WAIT_FOR_PERSON, "because of maintenance mode"),
  UPLINK_FAILOVER_OFF(VmOutcome.WAIT_FOR_PERSON, "without a network"),
  CANNOT_MIGRATE(
      VmOutcome.WAIT_FOR_PERSON, "without a network, because a VM cannot migrate automatically"),
  NO_OTHER_UPLINK(VmOutcome.WAIT_FOR_PERSON, "because no other server has this network"),
  REPLICATION_SHARES_UPLINK(
      VmOutcome.WAIT_FOR_PERSON, "because the replication uses the same cable"),
  NO_QUORUM_NOW(VmOutcome.UNKNOWN, "because the cluster has no quorum"),
  FENCING_DISABLED(VmOutcome.UNKNOWN, "because fencing is disabled"),
  FENCE_UNCHECKED(VmOutcome.UNKNOWN, "because a fence device is unchecked"),
  STORAGE_UNKNOWN(VmOutcome.UNKNOWN, "because the state of their storage is not reported"),
  FAILOVER_UNCHECKED(VmOutcome.UNKNOWN, "because a move to another server is not verified"),
  NETWORK_UNKNOWN(VmOutcome.UNKNOWN, "because their networks are not reported"),
  SURVIVOR_RESTARTED(VmOutcome.UNKNOWN, "because the remaining server has restarted"),
  HOST_UNCHECKED(VmOutcome.UNKNOWN, "because the host was not checked"),
  UPGRADE_INCOMPLETE(VmOutcome.UNKNOWN, "until the upgrade is complete"),
  RESTART_RACE(VmOutcome.UNKNOWN, "that depends on how fast the daemon restarts");

  private final VmOutcome outcome;
  private final String detail;

  OutcomeCause(VmOutcome outcome, String detail) {
    this.outcome = outcome;
    this.detail = detail;
  }

  VmOutcome outcome() {
    return outcome;
  }

  String text() {
    return (outcome.text() + " " + detail).strip();
  }

  /** The cause with the worse outcome; this one if they are equal. */
  OutcomeCause orWorse(OutcomeCause other) {
    return other.outcome.compareTo(outcome) > 0 ? other : this;
  }

  Optional<Fix> fix(NodeName node) {
    return switch (this) {
      case UNAFFECTED,
          FAILOVER,
          HANGING_DISK_FENCED,
          CONTINUES_ALONE,
          PEER_DISK,
          LIVE_MIGRATION,
          REPLICATION_STOPS,
          DAEMON_RESTARTS,
          FROZEN,
          NETWORK_UNKNOWN,
          HOST_UNCHECKED ->
          Optional.empty();
      case PEER_DISK_UNMONITORED -> edit("for early warnings, set 'hardware-monitoring: true'");
      case DISK_HANGS ->
          edit("to fence the server automatically, set 'hanging-disk-timeout: 3min'");
      case NO_RESTART_GRACE -> edit("remove 'restart-grace: 0s'");
      case DAEMON_NOT_RESTARTED -> advice("run the daemon as had.service");
      case LAST_LINK -> advice("add or repair a second cluster link");
      case FENCE_SHARES_POWER ->
          run("add a switched PDU, a NAS (--nas) or a witness", "init", "--witness");
      case FENCE_FAILED -> run("repair the fence device, then run", "fence", "test", node);
      case WATCHDOG_UNARMED -> run("enable the watchdog, then run", "fence", "test", node);
      case NO_FENCING -> edit("add a fence device");
      case NO_TAKEOVER_WINDOW -> edit("to let the other VMs continue, set 'takeover-window: 45s'");
      case QUORUM_LOST, SURVIVOR_RESTARTED, NO_QUORUM_NOW ->
          run("bring all nodes online", "status");
      case NO_SPARE_SERVER ->
          advice("add a server, or bring the other one online and out of standby");
      case NO_REPLICA -> Optional.of(Fix.hactl("volume", "replicate"));
      case REPLICA_NOT_IN_SYNC ->
          run("repair the replica, or wait for its resynchronization", "drbd", "status");
      case CANNOT_RUN_ELSEWHERE, FAILOVER_UNCHECKED ->
          run("for the cause and the fix, run", "status");
      case MAINTENANCE -> advice("end the maintenance mode of the cluster, node or VM");
      case UPLINK_FAILOVER_OFF -> edit("remove 'uplink-failover: false'");
      case CANNOT_MIGRATE ->
          edit("fix any cause under Protection, set 'on-fail: stay', and do not pin the VM");
      case NO_OTHER_UPLINK -> advice("connect the bridge of the other server");
      case REPLICATION_SHARES_UPLINK -> advice("replicate over a direct cable, or use a bond");
      case FENCING_DISABLED -> edit("remove 'fencing: false'");
      case FENCE_UNCHECKED -> Optional.of(Fix.hactl("fence", "test", node));
      case STORAGE_UNKNOWN -> Optional.of(Fix.hactl("drbd", "status"));
      case UPGRADE_INCOMPLETE -> Optional.of(Fix.hactl("upgrade"));
      case RESTART_RACE -> run("repair the fencing, and bring all nodes online", "status");
    };
  }

  private static Optional<Fix> advice(String instruction) {
    return Optional.of(Fix.advice(instruction));
  }

  private static Optional<Fix> edit(String instruction) {
    return run(instruction, "config", "edit");
  }

  private static Optional<Fix> run(String instruction, Object... arguments) {
    return Optional.of(Fix.hactl(arguments).after(instruction));
  }
}
