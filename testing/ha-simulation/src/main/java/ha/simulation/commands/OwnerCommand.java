package ha.simulation.commands;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;

/**
 * One command of a sequence. It names things as a person does, so it stays valid when the shrinker
 * removes other commands.
 *
 * @param onSpare whether it runs on the second cluster, which shares the repository
 * @param name a VM; for a {@code volume} command, a volume
 * @param other the second name that the kind needs, or empty
 * @param option the kind's optional flag
 * @param index selects a backup or a revision; if absent, the product chooses the backup
 */
public record OwnerCommand(
    boolean onSpare,
    CommandKind kind,
    String name,
    String other,
    boolean option,
    Optional<Integer> index,
    Optional<PowerLoss> powerLoss) {

  /** The templates take {@code name} and {@code other}. */
  public enum CommandKind {
    CREATE("vm create %s --iso " + CommandServer.ISO + " --disk 4M", AS_FILES),
    IMPORT("vm create %s --image " + CommandServer.IMAGE + " --no-cloud-init", AS_FILES),
    CREATE_ON_VOLUME("vm create %s --volume %s", ""),
    CLONE("vm clone %s %s --start", " --snapshot " + SNAPSHOTS.getFirst()),
    RENAME("vm rename %s %s", ""),
    REMOVE("vm remove %s", " --delete-disks"),
    REMOVE_VOLUME("volume remove %s", ""),
    REPLACE_DISK("volume replace-disk %s --node %s   # after its disk has failed", ""),
    START("start %s", ""),
    STOP("stop %s", ""),
    ADD_DISK("vm disk add %s %s --size 4M", ""),
    REMOVE_DISK("vm disk remove %s %s", " --delete"),
    GROW_DISK("vm set %s disks.%s.size=8M", ""),
    SNAPSHOT("vm snapshot create %s %s", ""),
    REMOVE_SNAPSHOT("vm snapshot remove %s %s", ""),
    ROLL_BACK("vm snapshot rollback %s %s", " --keep-settings"),
    BACK_UP("vm backup run %s", ""),
    PRUNE("vm backup prune", ""),
    REMOVE_BACKUP("vm backup remove", ""),
    RESTORE("vm restore %s --as %s --start", AS_FILES),
    RESTORE_IN_PLACE("vm restore %s --in-place --as %s", " --keep-settings"),
    TEST_RESTORE("vm backup test %s --no-boot", ""),
    CREATE_TOKEN("token create %2$s --vm %1$s", ""),
    EXCLUDE("config edit   # add %s to backup.exclude", ""),
    APPLY_OLDER_FILE("apply", "");

    private final String template;
    private final String flag;

    CommandKind(String template, String flag) {
      this.template = template;
      this.flag = flag;
    }
  }

  /**
   * A server loses power during the command, and returns when the job has ended or waits for it.
   *
   * @param after the number of programs and steps that run first
   */
  public record PowerLoss(NodeName server, int after) {}

  private static final String AS_FILES = " --file-system images";

  static final List<String> SNAPSHOTS = List.of("monday", "friday");

  ResourceId vm() {
    return new ResourceId(name);
  }

  /** Lacks the backup or the revision that {@link #index} selects. */
  String text() {
    return "hactl " + kind.template.formatted(name, other) + (option ? kind.flag : "");
  }
}
