package ha.backup.restic;

import ha.agents.command.Command;
import ha.model.backup.BackupFile;
import ha.model.backup.StoredBackup;
import ha.model.key.Keys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs a Bash script in a FUSE mount of a repository. The mount ends with the script. */
public record RepositoryMount(Restic restic, Path mountPoint) {
  /** The exit code if the repository cannot be mounted. */
  public static final int NOT_MOUNTED = 12;

  /** The command for the script {@code name}, which is a resource beside {@code owner}. */
  public Command script(Class<?> owner, String name, List<String> arguments)
      throws IOException, InterruptedException {
    // A lock would remain whenever the script is killed.
    Command mount = restic.command("--no-lock", "mount");
    String text = Keys.text(RepositoryMount.class, "mount.sh") + Keys.text(owner, name);
    List<String> words = new ArrayList<>(List.of("bash", "-c", text, name, mountPoint.toString()));
    words.add(Integer.toString(mount.arguments().size()));
    words.addAll(mount.arguments());
    words.addAll(arguments);
    return new Command(words, mount.environment(), mount.directory(), true);
  }

  /** The path of a file, relative to the script's working directory. */
  public static String path(BackupFile file) {
    return "./" + StoredBackup.shorten(file.snapshot()) + "/" + file.name();
  }
}
