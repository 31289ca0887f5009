package ha.api;

import ha.model.NodeName;
import ha.model.message.Coded;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/** The reasons of a verdict that are no problems of the status. */
public enum VerdictCode implements Coded {
  ALERT_DELIVERY_NOT_TESTED,
  ALERT_RECIPIENT_MISSING,
  BACKUP_NEEDS_STOP,
  CHECK_NOT_POSSIBLE,
  CHECK_PENDING,
  CLUSTER_EMPTY,
  FAILOVER_AT_RISK,
  FAILOVER_EXCLUDED,
  FAILOVER_NOT_CHECKED,
  FENCING_NOT_TESTED,
  LIVE_MIGRATION_UNAVAILABLE,
  NETWORK_MISSING_ON_TARGET,
  NETWORK_NOT_VERIFIED,
  NO_SPARE_SERVER,
  REHEARSAL_SKIPPED,
  RESTORE_NOT_TESTED,
  SELINUX_NOT_VERIFIED,
  VMS_UNBALANCED,
  VM_IN_MAINTENANCE,
  VM_NOT_BACKED_UP,
  VM_STOPPED;

  public VerdictReason reason(String text, Fix... fixes) {
    return new VerdictReason(code(), Optional.empty(), text, List.of(fixes));
  }

  public VerdictReason reason(NodeName node, String text, Fix... fixes) {
    return new VerdictReason(code(), Optional.of(node), text, List.of(fixes));
  }
}
