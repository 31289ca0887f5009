package ha.model.yaml.read;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.yaml.syntax.Findings;
import ha.model.yaml.syntax.Yaml;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class KeyFormatsTest {
  @Test
  void aKeyIsTooNewOnlyBeforeItsFormat() {
    Keys keys = Objects.requireNonNull(Keys.read(KeyFormatsTest.class, "dated.keys").get("sample"));
    Yaml value = new Yaml.Scalar("true", true, SourcePosition.NONE);
    Findings findings = new Findings();

    Aliases.check(
        Stream.of("old", "fresh")
            .map(key -> new Yaml.Entry(key, SourcePosition.NONE, value))
            .toList(),
        keys,
        findings);

    assertThat(findings.newerThan(10).map(Findings.NewSyntax::text)).contains("fresh");
    assertThat(findings.newerThan(11)).isEmpty();
  }
}
