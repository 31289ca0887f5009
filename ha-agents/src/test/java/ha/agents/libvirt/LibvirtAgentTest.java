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
  private static final String XML = "<domain type='kvm'><name>web</name><uuid>" + UUID + "</uuid><memory>65536</memory></domain>";

  private final Calls calls = new Calls("libvirt", "web").with(Map.of("definition", XML));
  private final CancelingCluster cluster = new CancelingCluster(() -> calls);
  private boolean running;
  @TempDir private Path root;

  @Test
  void onlyABootWithdrawsTheReportOfAFrozenGuest() throws Exception {
    LibvirtAgent agent = agent();
    var frozen = new FrozenGuest(new ResourceId("web"), new NodeName("bob"));
    cluster.lastingAttributes().order(frozen.reporter(), frozen.attribute(), Optional.of("true"), true);

    running = true;
    assertThat(agent.start(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(frozen.isRecorded(cluster.state)).isTrue();

    running = false;
    assertThat(agent.start(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(frozen.isRecorded(cluster.state)).isFalse();
  }

  private LibvirtAgent agent() throws Exception {
    Files.createDirectories(root.resolve("proc"));
    calls.reportingTo(cluster.lastingAttributes()).running((command, _) -> answer(command.arguments()));
    return new LibvirtAgent(AgentSettings.of(root, root).with(cluster), root);
  }

  private CommandOutcome answer(List<String> words) {
    String output = "";
    if (words.contains("domstate")) {
      output = running ? "running (booted)" : "shut off (crashed)";
    } else if (words.contains("list") && running) {
      output = UUID + " web";
    }
    return new CommandOutcome.Exited(0, output, Duration.ZERO);
  }
}
