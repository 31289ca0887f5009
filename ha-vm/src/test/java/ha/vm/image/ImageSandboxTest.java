package ha.vm.image;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.model.system.PrivateFiles;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsRoot
final class ImageSandboxTest {
  @TempDir private Path directory;

  @Test
  void aProgramCanOnlyReadTheImageAndWriteTheTarget() throws Exception {
    Needs.that(ImageSandbox.isPrivileged(), "needs root");
    for (String name : List.of("image", "target", "secret")) {
      PrivateFiles.replace(directory.resolve(name), name);
    }
    var tools = new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));
    String script =
        "cd \"$0\"; id -u; ulimit -d; ls; cat image >target; echo changed >image || echo refused";

    String output =
        new ImageSandbox(tools, directory + "/image")
            .run(
                Duration.ofMinutes(2),
                Optional.of(directory + "/target"),
                List.of("bash", "-c", script, directory.toString()));

    assertThat(output.lines()).containsExactly("65534", "2097152", "image", "target", "refused");
    assertThat(directory.resolve("target")).hasContent("image");
  }
}
