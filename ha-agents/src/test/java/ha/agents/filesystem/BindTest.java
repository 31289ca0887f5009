package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Bind mounts, configured as for fstab(5) and the OCF agent. */
@NeedsRoot
class BindTest extends AgentContract {
  @Override
  protected Calls prepare() throws Exception {
    Needs.root();
    Files.writeString(Files.createDirectories(shown()).resolve("file"), "");
    return new Calls("filesystem", "shown").with(parameters("fstype", shown()));
  }

  private Path shown() {
    return directory.resolve("shown here");
  }

  private Path point() {
    return directory.resolve("and there");
  }

  private Map<String, String> parameters(String type, Path device) {
    return Map.of(
        "device",
        device.toString(),
        "directory",
        point().toString(),
        type,
        "none",
        "options",
        "bind,noatime");
  }

  @Override
  protected Map<String, String> withoutConfiguration() {
    return Map.of("directory", point().toString());
  }

  @Test
  void showsThatDirectoryAndNoOther() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(point().resolve("file")).exists();
    calls.with(parameters("type", shown()));
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    calls.with(parameters("type", Files.createDirectories(directory.resolve("other"))));
    assertThat(perform(Operation.MONITOR).reason())
        .contains("something else is mounted on the directory");
    calls.with(Map.of("type", "none", "fstype", "none", "device", "/", "directory", "/x"));
    assertThat(perform(Operation.START).reason()).contains("'type' and 'fstype'");
    calls.with(parameters("type", shown()));
  }
}
