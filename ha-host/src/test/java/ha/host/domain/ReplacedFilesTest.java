package ha.host.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.CommandOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplacedFilesTest {
  @Test
  void aCheckThatHangsOrFailsIsAnObstacle() {
    ReplacedFiles files = new ReplacedFiles(List.of("/srv/a.img"));

    assertThat(files.obstacle(new CommandOutcome.Exited(0, "", Duration.ZERO))).isEmpty();
    assertThat(files.obstacle(new CommandOutcome.Expired("", List.of(), List.of())))
        .contains("the check of /srv/a.img did not finish");
    assertThat(files.obstacle(new CommandOutcome.NotStarted("Cannot allocate memory"))).isPresent();
  }

  @Test
  void onlyTheInodeThatQemuHasOpenCounts(@TempDir Path directory) throws Exception {
    Path disk = Files.writeString(directory.resolve("web disk.raw"), "data");
    Path moved = directory.resolve("moved.raw");
    Path qemu = Files.createSymbolicLink(directory.resolve("qemu-system"), Path.of("/bin/sh"));
    Process guest =
        new ProcessBuilder(qemu.toString(), "-c", "exec 3<\"$0\"; echo; read line", disk.toString())
            .start();
    try {
      assertThat(guest.getInputStream().read()).isEqualTo('\n');
      assertThat(replaced(disk)).isEmpty();

      Files.move(disk, moved);
      assertThat(replaced(disk)).containsExactly(disk.toString());
      Files.copy(moved, disk);
      assertThat(replaced(disk)).containsExactly(disk.toString());

      Files.delete(disk);
      Files.move(moved, disk);
      assertThat(replaced(disk)).isEmpty();
    } finally {
      guest.destroyForcibly();
    }
  }

  private static List<String> replaced(Path disk) throws Exception {
    ReplacedFiles files = new ReplacedFiles(List.of(disk.toString()));
    Process script = new ProcessBuilder(files.command()).start();
    List<String> found = files.parse(new String(script.getInputStream().readAllBytes(), UTF_8));
    assertThat(script.waitFor()).isZero();
    return found;
  }
}
