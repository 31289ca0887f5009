package ha.api;

import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    return refusal(losses, Fix.advice("to accept the loss, repeat the command with " + options));
  }

  /** The same for an edit that was saved in {@code file}. */
  public static ApiError refusal(List<ConfigLoss> losses, Path file) {
    Object[] options =
        losses.stream().flatMap(loss -> Stream.of(loss.option().split(" ", 2))).toArray();
    return refusal(losses, Fix.hactl("apply", file).with(options).after("to accept the loss, run"));
  }

  private static ApiError refusal(List<ConfigLoss> losses, Fix accept) {
    return ApiError.of(
            RequestError.LOSS_NOT_ALLOWED,
            "nothing was changed, because this configuration loses data or ends a protection: "
                + losses.stream().map(ConfigLoss::text).collect(Collectors.joining("; ")),
            Fix.hactl("config", "show").after("to start from the current settings, run"),
            accept)
        .withLosses(losses);
  }
}
