package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.model.ledger.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl vm console}. In the sample cluster, vm1 runs on bob. */
class VmConsoleCommandTest extends CommandTest {
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      resources:
        vm1: {agent: xen, with: {definition: 'name = "vm1"'}}
      """;
  private static final ClusterStatus RUNNING = Samples.healthy();

  @BeforeEach
  void theConnectionEndsImmediately() throws IOException {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, YAML, "root", ""));
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()));
    Path ssh = Files.writeString(directory().resolve("ssh"), "#!/bin/sh\n");
    assertThat(ssh.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void reconnectsAfterARestartOnTheSameNode() {
    assertThat(connections(RUNNING, RUNNING, stopped(false), RUNNING)).isEqualTo(2);
  }

  @Test
  void exitsWhenTheUserLeavesOrTheVmStaysStopped() {
    assertThat(connections(RUNNING)).isEqualTo(1);
    assertThat(connections(RUNNING, RUNNING, stopped(false), stopped(true))).isEqualTo(1);
  }

  /** The daemon returns each status once, and then repeats the last one. */
  private long connections(ClusterStatus... statuses) {
    AtomicInteger queries = new AtomicInteger();
    daemon()
        .on(
            Endpoints.STATUS,
            _ -> statuses[Math.min(queries.getAndIncrement(), statuses.length - 1)]);
    Run run = run().env("PATH", directory().toString()).hactl("vm", "console", "vm1");
    assertThat(run.code()).as(run.err()).isZero();
    return run.err().lines().filter(line -> line.startsWith("Connecting to vm1 on bob")).count();
  }

  private static ClusterStatus stopped(boolean settled) {
    return Samples.cluster(
        RUNNING.quorum(),
        RUNNING.leader(),
        RUNNING.nodes(),
        List.of(Samples.primitive("vm1", "xen", ResourceStatus.State.STOPPED, Samples.BOB)),
        List.of(),
        settled ? List.of() : Samples.blocked().problems());
  }
}
