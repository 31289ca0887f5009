package ha.api;

import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Data or a protection that the cluster would lose with a new configuration.
 *
 * @param name permits this loss in {@link ApplyRequest#allowLoss}, as {@code disk:web/data} does.
 *     For the kind {@code VM}, it is the VM's name, and belongs in {@link ApplyRequest#removeVms}.
 * @param text what would happen
 */
public record ConfigLoss(LossKind kind, String name, String text) {
  /** The kinds of losses. */
  public enum LossKind {
    VM,
    DISK,
    VOLUME,
    /** The whole section {@code backup}. */
    BACKUPS,
    REPOSITORY,
    RETENTION,
    BACKUP_SCHEDULE,
    /** The scheduled backups of one VM or volume. */
    BACKUP,
    REPOSITORY_CHECK,
    RESTORE_TEST,
    ALERTS,
    FENCING,
    STARTUP_FENCING,
    REHEARSAL;

    /** The name of a loss that has no subject. */
    public String lossName() {
      return Spelling.of(this);
    }

    public String lossName(Object subject) {
      return lossName() + ":" + subject;
    }
  }

  /** The name of the loss that a shorter retention causes, such as {@code keep-daily=7}. */
  public static String retentionName(String key, Object count) {
    return key + "=" + count;
  }

  public boolean isAllowedBy(List<ResourceId> removeVms, List<String> allowLoss) {
    return kind == LossKind.VM
        ? removeVms.contains(new ResourceId(name))
        : allowLoss.contains(name);
  }

  /** The option of {@code hactl} that permits this loss. */
  public String option() {
    return (kind == LossKind.VM ? "--remove-vm " : "--allow-loss ") + name;
  }

  /** The refusal of a configuration that has these losses. */
  public static ApiError refusal(List<ConfigLoss> losses) {
    String options = losses.stream().map(ConfigLoss::option).collect(Collectors.joining(" "));
    return ApiError.of(
            RequestError.LOSS_NOT_ALLOWED,
            "nothing was changed, because this configuration loses data or ends a protection: "
                + losses.stream().map(ConfigLoss::text).collect(Collectors.joining("; ")),
            Fix.hactl("config", "show").after("to keep a setting, copy it from the output of"),
            Fix.advice(
                "to accept the loss, run hactl apply, config edit or config rollback with "
                    + options))
        .withLosses(losses);
  }
}
