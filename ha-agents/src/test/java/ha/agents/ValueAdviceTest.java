package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.AgentRef;
import ha.model.yaml.read.AgentSchema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An invalid value for a built-in agent produces a suggestion of the valid one. */
class ValueAdviceTest {
  private static final AgentsCatalog CATALOG = AgentsCatalog.withoutScripts(AgentsCatalog.usual());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ip | address | 10.0.0.50/24 | write address: 10.0.0.50, prefix: 24",
        "ip | address | 10.0.0.50/255.255.0.0 | write address: 10.0.0.50, prefix: 16",
        "ip | address | fd00::5/64 | write address: fd00::5, prefix: 64",
        "ip | address | web.example.org | ''",
        "ip | prefix | 255.255.255.0 | write prefix: 24",
        "ip | prefix | 255.0.255.0 | ''",
        "ip | duplicate-check | soon | use a value such as 10s",
        "filesystem | probe | raed | write read"
      })
  void saysWhatToWrite(String agent, String parameter, String value, String fix) {
    AgentSchema schema = CATALOG.schema(AgentRef.builtIn(agent)).orElseThrow();
    AgentSchema.Parameter known =
        schema.parameters().stream()
            .filter(p -> p.name().equals(parameter))
            .findFirst()
            .orElseThrow();

    assertThat(known.check().apply(value)).map(AgentSchema.WrongValue::fix).contains(fix);
  }
}
