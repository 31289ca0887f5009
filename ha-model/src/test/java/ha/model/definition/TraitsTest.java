package ha.model.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TraitsTest {
  /** A new agent that is missing from its traits file would silently skip the safety checks. */
  @Test
  void everyBuiltInAgentAndDeviceDeclaresItsTraits() {
    assertThat(AgentTrait.declaredAgents())
        .filteredOn(agent -> !agent.contains(":"))
        .containsExactlyInAnyOrderElementsOf(ParameterKeys.AGENTS.keySet());
    assertThat(ParameterKeys.DEVICES.keySet())
        .filteredOn(agent -> !agent.startsWith("fence_"))
        .containsExactlyInAnyOrderElementsOf(DeviceTrait.BUILT_IN.agents());
  }

  @Test
  void theParametersThatTraitsNameExist() {
    List<AgentTrait> withParameter =
        List.of(
            AgentTrait.VIRTUAL_MACHINE,
            AgentTrait.VIRTUAL_IP,
            AgentTrait.DRBD,
            AgentTrait.DISK_HEARTBEAT,
            AgentTrait.PING);
    ParameterKeys.AGENTS.forEach((agent, keys) ->
        assertThat(withParameter.stream().flatMap(trait -> trait.argument(agent).stream()))
            .allMatch(name -> keys.find(name).isPresent()));
  }

  @Test
  void anExactNameWinsOverAWildcard() {
    assertThat(DeviceTrait.ONE_NODE_PER_ADDRESS.appliesTo("fence_ilo5")).isTrue();
    assertThat(DeviceTrait.ONE_NODE_PER_ADDRESS.appliesTo("fence_ilo_moonshot")).isFalse();
    assertThat(DeviceTrait.SHARES_POWER.appliesTo("fence_ilo_moonshot")).isTrue();
    assertThat(DeviceTrait.SHARES_POWER.appliesTo("fence_apc")).isFalse();
    assertThat(AgentTrait.LOCK_MANAGER.argument("ocf:pacemaker:controld")).contains("gfs2");
  }
}
