package ha.setup.doctor;

import ha.model.message.Code;
import ha.model.message.Coded;

/**
 * The codes of {@code hactl doctor}. It also passes on those of the status, the setup and the
 * configuration.
 */
public enum DoctorCode implements Coded {
  BACKUP_MISSING,
  BACKUP_OUTDATED,
  BACKUP_ROUND_TOO_LONG,
  BACKUPS_NOT_DIFFERENTIAL,
  CERTIFICATE_EXPIRED,
  CERTIFICATE_EXPIRING,
  CLUSTER_NOT_CHECKED,
  CLUSTER_WITHOUT_QUORUM,
  DAEMON_NOT_A_SERVICE,
  DRBD_VERSION_LIMITED,
  VM_OPEN_TO_NETWORK,
  MACHINE_TYPE_OLD,
  FORMER_NODE_SSH_KEY,
  NODE_NOT_CHECKED,
  OTHER_CLUSTER_PROBLEM,
  SERVICE_NOT_RUNNING,
  UPGRADE_PENDING,
  VERSIONS_DIFFER;

  /** False if ignoring the code would make a cluster that does not work look healthy. */
  public static boolean mayBeIgnored(Code code) {
    return !code.equals(CLUSTER_NOT_CHECKED.code()) && !code.equals(CLUSTER_WITHOUT_QUORUM.code());
  }
}
