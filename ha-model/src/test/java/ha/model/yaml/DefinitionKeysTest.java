package ha.model.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.DefinitionKeys;
import ha.model.definition.OptionNames;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DefinitionKeysTest {
  @Test
  void everyNameOfAnOptionIsDeclared() throws IllegalAccessException {
    List<String> names = new ArrayList<>();
    for (Class<?> group :
        List.of(
            OptionNames.Cluster.class, OptionNames.Resource.class, OptionNames.Operation.class)) {
      for (Field field : group.getFields()) {
        names.add((String) field.get(null));
      }
    }

    assertThat(
            Stream.of(
                    DefinitionKeys.CLUSTER_OPTIONS,
                    DefinitionKeys.RESOURCE_OPTIONS,
                    DefinitionKeys.CLONE_OPTIONS,
                    DefinitionKeys.OPERATION_OPTIONS)
                .flatMap(table -> table.names().stream()))
        .containsExactlyInAnyOrderElementsOf(names);
  }

  /** An invalid default would otherwise be noticed only when the key is omitted. */
  @Test
  void everyDefaultIsAValidValue() {
    DefinitionKeys.tables()
        .forEach((table, keys) ->
            keys.byName()
                .values()
                .forEach(key ->
                    assertThat(key.usual().stream().allMatch(v -> key.kind().read(v).isPresent()))
                        .as(table + ": " + key.name())
                        .isTrue()));
  }
}
