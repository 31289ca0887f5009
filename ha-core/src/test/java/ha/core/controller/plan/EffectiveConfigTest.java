package ha.core.controller.plan;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.EPOCH;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.Samples;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Overrides take precedence over the configuration. */
final class EffectiveConfigTest {
  private static final String YAML =
      Samples.yaml(
          List.of(ALICE), "resources:\n  web: {agent: dummy, clone: {}, target-role: started}\n");

  @ParameterizedTest
  @ValueSource(strings = {"web", "web-clone"})
  void anOrderAboutACloneWinsOverWhatItsCopiesSayThemselves(String name) {
    var stop =
        new OperatorOverride.TargetRole(new ResourceId(name), Role.STOPPED, Optional.empty());
    Definitions changed =
        EffectiveConfig.apply(
            Samples.read(YAML).orElseThrow(),
            List.of(new OverrideFact(stop, EPOCH, "root@alice", "")),
            EPOCH);

    assertThat(changed.primitives())
        .singleElement()
        .extracting(ResourceDefinition::id, p -> p.options().getFirst().values())
        .containsExactly(WEB, Map.of("target-role", "Stopped"));
  }
}
