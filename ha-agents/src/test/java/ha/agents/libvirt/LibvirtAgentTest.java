package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.FrozenGuest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent with recorded answers of its tools. */
final class LibvirtAgentTest {
  private static final String UUID = "0b5f6c1e-1111-4222-8333-444455556666";
  private static final String XML =
      "<domain type='kvm'><name>web</name><uuid>" + UUID + "</uuid><memory>65536</memory></domain>";

  private final Calls calls = new Calls("libvirt", "web").with(Map.of("definition", XML));
  private final CancelingCluster cluster = new CancelingCluster(() -> calls);
  private boolean running;
  @TempDir private Path root;

  @Test
  void onlyABootWithdrawsTheReportOfAFrozenGuest() throws Exception {
    LibvirtAgent agent = agent();
    var frozen = new FrozenGuest(new ResourceId("web"), new NodeName("bob"));
    cluster
        .lastingAttributes()
        .order(frozen.reporter(), frozen.attribute(), Optional.of("true"), true);

    running = true;
    assertThat(agent.start(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(frozen.isRecorded(cluster.state)).isTrue();

    running = false;
    assertThat(agent.start(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(frozen.isRecorded(cluster.state)).isFalse();
  }

  @Test
  void namesTheOomKillerOnlyIfItHasEndedThisQemu() throws Exception {
    assertThat(monitorAfterExitOf(471)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(monitorAfterExitOf(4711))
        .isInstanceOf(AgentResult.NotRunning.class)
        .asString()
        .contains("(OOM) killer");
  }

  private AgentResult monitorAfterExitOf(int pid) throws Exception {
    LibvirtAgent agent = agent();
    Path process = Files.createDirectories(root.resolve("proc/" + pid));
    Files.writeString(process.resolve("stat"), pid + " (qemu-system-x86) S" + " 1".repeat(20));
    Files.writeString(process.resolve("cmdline"), "qemu\0-uuid\0" + UUID + "\0");
    running = true;
    assertThat(agent.monitor(calls.of(Operation.MONITOR))).isInstanceOf(AgentResult.Ok.class);

    running = false;
    Files.move(process, root.resolve("exited-" + pid));
    return agent.monitor(calls.every(Duration.ofSeconds(10)).of(Operation.MONITOR));
  }

  private LibvirtAgent agent() throws Exception {
    Files.createDirectories(root.resolve("proc"));
    calls
        .reportingTo(cluster.lastingAttributes())
        .running((command, _) -> answer(command.arguments()));
    return new LibvirtAgent(AgentSettings.of(root, root).with(cluster), root);
  }

  private CommandOutcome answer(List<String> words) {
    String output = "";
    if (words.contains("domstate")) {
      output = running ? "running (booted)" : "shut off (crashed)";
    } else if (words.contains("list") && running) {
      output = UUID + " web";
    } else if (words.contains("dmesg")) {
      output =
          "[  812.402113] Out of memory: Killed process 4711 (qemu-system-x86) total-vm:4980kB";
    }
    return new CommandOutcome.Exited(0, output, Duration.ZERO);
  }
}
