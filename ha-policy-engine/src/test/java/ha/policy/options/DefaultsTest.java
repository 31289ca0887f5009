package ha.policy.options;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.ClusterSettings;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Definitions;
import ha.policy.facts.ClusterOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The policy engine's defaults match the reference. */
class DefaultsTest {
  @Test
  void optionsOfTheClusterHaveTheDeclaredDefaults() {
    SortedMap<String, String> declared = new TreeMap<>();
    DefinitionKeys.CLUSTER_OPTIONS
        .byName()
        .values()
        .forEach(key -> key.usual().ifPresent(value -> declared.put(key.name(), value)));

    assertThat(declared).hasSizeGreaterThan(20);
    assertThat(options(Map.of())).isEqualTo(options(declared));
  }

  private static ClusterOptions options(Map<String, String> values) {
    AttributeSet written =
        new AttributeSet("written", Score.ZERO, Optional.empty(), new TreeMap<>(values));
    Definitions definitions =
        new Definitions(
            ClusterSettings.named("test"),
            List.of(written),
            new TreeMap<>(),
            Map.of(),
            List.of(),
            new TreeMap<>(),
            List.of(),
            List.of(),
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>());
    return ClusterOptions.of(definitions, Instant.EPOCH);
  }
}
