package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The monitor of a replica that stays in sync. */
final class SteadyMonitorTest implements ClusterView {
  private static final String OWN_QUERY = "drbdsetup events2 --now all";

  @TempDir Path root;
  private final DrbdDouble drbd = new DrbdDouble();
  private final SortedMap<NodeName, Long> marks = new TreeMap<>();
  private final Calls calls =
      new Calls("drbd", "disk:0").with(Map.of("resource", "r0")).running(drbd);
  private DrbdAgent agent;
  private int statusRequests;

  @BeforeEach
  void becomeSteady() throws InterruptedException {
    drbd.on(root);
    drbd.configured = true;
    drbd.connected("Primary", "UpToDate");
    agent = new DrbdAgent(AgentSettings.of(root, root).with(this), root);
    agent.watch(calls.of(Operation.MONITOR), _ -> {});
    monitor();
    drbd.asked.clear();
    statusRequests = 0;
  }

  private AgentResult monitor() throws InterruptedException {
    return agent.perform(calls.every(Duration.ofSeconds(10)).of(Operation.MONITOR));
  }

  @Test
  void needsOnlyTheSharedQuery() throws InterruptedException {
    Map<String, String> published = Map.copyOf(calls.attributes);
    assertThat(monitor()).isEqualTo(AgentResult.OK);
    assertThat(drbd.asked).containsExactly("drbdsetup events2 --now --statistics all");
    assertThat(statusRequests).isZero();
    assertThat(calls.attributes).isNotEmpty().isEqualTo(published);
  }

  @Test
  void noticesAChangeWithoutAnEvent() throws InterruptedException {
    drbd.cut("StandAlone");
    assertThat(monitor().reason()).contains("StandAlone");
  }

  @Test
  void readsTheGenerationAgainAfterAnEvent() throws InterruptedException {
    drbd.generation = "1111111111111110";
    drbd.happens("change connection name:r0 connection:Connected");
    monitor();
    assertThat(calls.attributes.get("drbd-disk")).contains(drbd.generation);
  }

  @Test
  void anOutdatedMarkIsConfirmedOnlyByItsOwnQuery() throws InterruptedException {
    marks.put(new NodeName("bob"), 7L);
    monitor();
    assertThat(drbd.asked).startsWith(OWN_QUERY);
  }

  @ParameterizedTest
  @EnumSource(names = {"MONITOR", "STOP", "DEMOTE"})
  void singleOperationsAskTheTool(Operation operation) throws InterruptedException {
    agent.perform(calls.every(Duration.ZERO).of(operation));
    assertThat(drbd.asked).startsWith(OWN_QUERY);
  }

  @Override
  public Facts facts() {
    statusRequests++;
    return Facts.UNKNOWN;
  }

  @Override
  public SortedMap<NodeName, Long> outdatedReplicas(ResourceId resource) {
    return marks;
  }
}
