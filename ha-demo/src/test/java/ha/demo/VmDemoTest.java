package ha.demo;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.Context;
import ha.cli.GlobalOptions;
import ha.cli.Surroundings;
import ha.model.NodeName;
import ha.model.system.FileTree;
import ha.testing.Slow;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Slow
final class VmDemoTest {
  @Test
  void aFailedCreationEndsTheDemoWithTheErrorOfItsJob() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    Surroundings pipe =
        new Surroundings(
            false, false, () -> 500, () -> 0, () -> ZoneOffset.UTC, InstantSource.system());
    Context context =
        new Context(
            InputStream.nullInputStream(), stream, stream, Map.of(), pipe, new GlobalOptions());

    boolean passed =
        VmDemo.run(
            context,
            false,
            servers -> servers.host(new NodeName("bob")).answer("lvcreate", 5, "vg0-is-broken\n"));

    String text = output.toString(StandardCharsets.UTF_8);
    assertThat(passed).isFalse();
    assertThat(text).contains("vg0-is-broken", "Logs: ").doesNotContain("without success");
    FileTree.delete(Path.of(text.substring(text.lastIndexOf("Logs: ") + 6).strip()));
  }
}
