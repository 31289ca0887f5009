package ha.setup.doctor;

import ha.model.NodeName;
import java.time.Duration;
import java.util.Optional;

/**
 * The time that long work needs, calculated from sizes and rates.
 *
 * @param node the server that is drained; absent for work of the whole cluster
 * @param basis the amount of data and the assumed rate
 */
public record DurationEstimate(
    LongWork work, Optional<NodeName> node, Duration duration, String basis) {
  /** The kinds of work that grow with the VMs. */
  public enum LongWork {
    BACKUP_ROUND,
    DRAIN,
    FULL_RESYNCHRONIZATION
  }

  public String label() {
    return switch (work) {
      case BACKUP_ROUND -> "a round of backups";
      case DRAIN -> "migrating all VMs off " + node.orElseThrow();
      case FULL_RESYNCHRONIZATION -> "a full resynchronization";
    };
  }
}
