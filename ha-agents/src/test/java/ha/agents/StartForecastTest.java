package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartForecastTest {
  private static final Map<String, String> PROMOTABLE =
      Map.of("OCF_RESKEY_CRM_meta_promoted_max", "1");

  private final StartForecast starts = StartForecast.usual();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ping                   | hosts=10.0.0.1 10.0.0.2, multiplier=100    | connectivity=200
          ping                   | hosts=router, attribute=way                | way=1
          ping                   | hosts=router, multiplier=many              |
          ocf:pacemaker:ping     | host_list=10.0.0.1 10.0.0.2, multiplier=10 | pingd=20
          ocf:pacemaker:ping     | host_list=router, multiplier=many          |
          ocf:heartbeat:ethmonitor | interface=eth0                           | ethmonitor-eth0=1
          ocf:heartbeat:Dummy    |                                            |
          dummy                  |                                            |
          """)
  void predictsReachableHostsAndWorkingInterfaces(String agent, String parameters, String said) {
    assertThat(after(agent, values(parameters), Map.of())).isEqualTo(values(said));
  }

  @Test
  void predictsGreenHealthAttributes() {
    assertThat(after("health", values(null), Map.of()).values()).hasSize(3).containsOnly("green");
  }

  @ParameterizedTest
  @CsvSource({
    "drbd, 10000",
    "stateful, 5",
    "ocf:linbit:drbd, 1",
    "ocf:heartbeat:pgsql, 1",
    "ours-alone, 1"
  })
  void predictsAPromotionScoreForAnyPromotableAgent(String agent, String score) {
    assertThat(after(agent, values("resource=r0"), PROMOTABLE))
        .isEqualTo(Map.of("promotion-disk", score));
  }

  private static SortedMap<String, String> values(@org.jspecify.annotations.Nullable String text) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String pair : text == null ? new String[0] : text.split(", ")) {
      values.put(pair.split("=")[0], pair.split("=")[1]);
    }
    return values;
  }

  private SortedMap<String, String> after(
      String agent, SortedMap<String, String> parameters, Map<String, String> environment) {
    return starts.attributes(
        new PlannedAction.Operation(
            new ResourceId("disk:0"),
            new ResourceId("disk"),
            AgentRef.parse(agent),
            "start",
            new NodeName("alice"),
            Duration.ZERO,
            Duration.ofSeconds(20),
            false,
            0,
            parameters,
            new TreeMap<>(),
            new TreeMap<>(environment),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Reason.of("placement", "it is the best node")));
  }
}
