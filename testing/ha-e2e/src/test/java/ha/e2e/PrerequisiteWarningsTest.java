package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ResourceStatus.State;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Missing prerequisites are reported before a change, and the user can continue anyway. */
@Slow
class PrerequisiteWarningsTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  private static final int REFUSED = 5;

  private static Path write(TestCluster cluster, String resource) throws IOException {
    return Files.writeString(
        cluster.site().root().resolve("asked.yaml"), cluster.site().definitions(resource));
  }

  @Test
  void checkApplyAndMigrateReportAMissingProgram(TestCluster cluster) throws IOException {
    Path program = cluster.site().root().resolve("tool");
    String file =
        write(cluster, "  tool: {agent: process, with: {command: " + program + "}}\n").toString();
    String missing = "'tool' cannot run on alice and bob: program '" + program + "' does not exist";

    // On a busy machine the first request may exceed the time that a check waits for the nodes.
    TestCluster.await(
        "check reports that " + missing,
        () -> cluster.hactl("bob", "check", file).said().replaceAll("\\s+", " ").contains(missing));
    assertThat(cluster.hactl("bob", "apply", "--dry-run", file).said().replaceAll("\\s+", " "))
        .contains(missing);

    Files.writeString(program, "#!/bin/sh\nexec sleep 1000\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    Tool.Result applied = cluster.hactl("bob", "apply", file);
    assertThat(applied.exitCode()).as(applied.said()).isZero();
    String there = TestCluster.nodeWith(cluster.awaitWhole(), "tool", State.STARTED).orElseThrow();

    Files.delete(program);
    String other = cluster.other(there).name();
    Tool.Result stays = cluster.hactl("bob", "migrate", "tool", "--to", other);
    assertThat(stays.exitCode()).as(stays.said()).isEqualTo(REFUSED);
    assertThat(TestCluster.nodeWith(cluster.awaitWhole(), "tool", State.STARTED)).contains(there);
  }
}
