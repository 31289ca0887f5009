package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Scripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests DRBD's fence-peer handler with a scripted fake of the CLI. */
class FencePeerScriptTest {
  private static final Path SCRIPT = Path.of("..", "packaging", "drbd", "had-fence-peer");

  @TempDir private Path directory;

  private final Map<String, String> environment =
      new HashMap<>(Map.of("DRBD_RESOURCE", "r0", "DRBD_PEERS", "bob"));

  private int handler(String answer, int code, String... arguments)
      throws IOException, InterruptedException {
    Path hactl =
        Scripts.shell(
            directory.resolve("hactl"),
            """
            echo "$*" >> '%s'
            printf '%%s\\n' '%s'
            exit %d
            """
                .formatted(directory.resolve("asked"), answer, code));
    List<String> command = new ArrayList<>(List.of("/bin/sh", SCRIPT.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().put("PATH", "/usr/bin:/bin");
    builder.environment().put("HACTL", hactl.toString());
    builder.redirectErrorStream(true).redirectOutput(directory.resolve("said").toFile());
    Process process = builder.start();
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return process.exitValue();
  }

  private String asked() throws IOException {
    return Files.readString(directory.resolve("asked")).strip();
  }

  @Test
  void outdatedPeerExitsWith4AndFencedPeerWith7() throws Exception {
    assertThat(handler("outdated", 0)).isEqualTo(4);
    assertThat(asked()).isEqualTo("drbd fence-peer r0 --peer bob --timeout 5min");
    assertThat(handler("off", 0)).isEqualTo(7);
  }

  @Test
  void anyOtherResultKeepsIoSuspended() throws Exception {
    assertThat(handler("the peer might still be able to write", 5)).isEqualTo(1);
    assertThat(handler("off", 5)).isEqualTo(1);
    assertThat(handler("", 0)).isEqualTo(1);
    assertThat(handler("offline", 0)).isEqualTo(1);
  }

  @Test
  void lockManagerPassesANodeAndGetsExitCode0() throws Exception {
    environment.clear();
    assertThat(handler("unlocked", 0, "bob")).isZero();
    assertThat(asked()).isEqualTo("drbd fence-peer --peer bob --timeout 5min");
    assertThat(handler("off", 0, "bob")).isZero();
    assertThat(handler("off", 5, "bob")).isEqualTo(1);
    assertThat(handler("unlocked", 0, "--help")).isEqualTo(1);
  }

  @Test
  void drbd9IdentifiesThePeerByItsNodeId() throws Exception {
    environment.remove("DRBD_PEERS");
    environment.put("DRBD_PEER_NODE_ID", "1");
    environment.put("DRBD_NODE_ID_0", "alice");
    environment.put("DRBD_NODE_ID_1", "carol");
    assertThat(handler("off", 0)).isEqualTo(7);
    assertThat(asked()).contains("--peer carol");
  }

  @Test
  void invalidNamesAreRejectedBeforeTheClusterIsQueried() throws Exception {
    environment.put("DRBD_PEER_NODE_ID", "1};touch x;{");
    environment.put("DRBD_PEERS", "--help");
    assertThat(handler("off", 0)).isEqualTo(1);
    environment.put("DRBD_PEERS", "bob; reboot");
    assertThat(handler("off", 0)).isEqualTo(1);
    environment.remove("DRBD_PEERS");
    assertThat(handler("off", 0)).isEqualTo(1);
    environment.put("DRBD_PEERS", "bob");
    environment.remove("DRBD_RESOURCE");
    assertThat(handler("off", 0)).isEqualTo(1);
    assertThat(directory.resolve("asked")).doesNotExist();
  }
}
