package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import ha.model.NfsShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NfsMountTest {
  private static final NfsShare SHARE = new NfsShare("127.0.0.9", "/volume1/cluster");
  private static final String MOUNTED = "nas:/x " + SHARE.backupMountPoint() + " nfs rw 0 0\n";
  private static final CommandOutcome OK = new CommandOutcome.Exited(0, "", Duration.ZERO);

  @TempDir Path root;

  @Test
  void backupsGetAHardMountBesideThatOfTheFenceDisk() throws Exception {
    assertThat(commands("nas:/x " + SHARE.mountPoint() + " nfs rw 0 0\n", OK))
        .singleElement()
        .asString()
        .startsWith("mount -t nfs -o vers=3,nolock,hard,")
        .endsWith(SHARE + " " + SHARE.backupMountPoint());
  }

  @Test
  void aStaleMountIsReplaced() throws Exception {
    assertThat(commands(MOUNTED, new CommandOutcome.Exited(1, "Stale file handle", Duration.ZERO)))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .containsExactly("stat", "umount", "mount");
  }

  @Test
  void theMountStaysWhileTheNasIsOff() throws Exception {
    assertThat(commands(MOUNTED, new CommandOutcome.Expired("", List.of(), List.of())))
        .containsExactly("stat --file-system " + SHARE.backupMountPoint());
  }

  private List<String> commands(String mounts, CommandOutcome stat)
      throws IOException, InterruptedException {
    Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("mounts"), mounts);
    Files.createFile(Files.createDirectories(root.resolve("sbin")).resolve("mount.nfs"));
    List<String> lines = new ArrayList<>();
    new NfsMount(
            root,
            (command, _) -> {
              lines.add(String.join(" ", command.arguments()));
              return lines.getLast().startsWith("stat") ? stat : OK;
            })
        .ensureForBackups(SHARE);
    return lines;
  }
}
