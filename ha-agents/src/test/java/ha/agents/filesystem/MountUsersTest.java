package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountUsersTest {
  private static final int PID = 2_000_000_013;

  @TempDir Path system;

  @Test
  void fileThatIsClosedMeanwhileHidesNoOther() throws Exception {
    MountDouble machine = new MountDouble();
    machine.on(system);
    machine.process(PID, "tail", 'S');
    Path files = Files.createDirectories(system.resolve("proc/" + PID + "/fdinfo"));
    for (int closed = 0; closed < 30; closed++) {
      Files.createSymbolicLink(files.resolve("1" + closed), Path.of("closed"));
    }
    Files.writeString(files.resolve("3"), "pos:\t0\nflags:\t0100000\nmnt_id:\t50\n");
    Mount mount = Mount.parse("50 21 8:16 / /data rw - ext4 /dev/sdb rw").orElseThrow();
    MountUsers users = new MountUsers(system.resolve("proc"), new Mounts(List.of(mount)), mount);
    assertThat(users.find(new ResourceId("data"), false))
        .singleElement()
        .hasToString(PID + " tail (S)");
  }
}
