package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.core.api.HandlerScene;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.syntax.Finding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UnencryptedMigrationTest extends HandlerScene {
  private static String withNetwork(String network) {
    return YAML.replace("name: test", "name: test, private-migration-network: " + network);
  }

  private List<String> warnings(String yaml) {
    String body = Json.text(new ApplyRequest("new.yaml", yaml, true, Optional.empty(), ""));
    ApplyAnswer answer = answer(call(Endpoints.APPLY, "", body, leading()), ApplyAnswer.class);
    assertThat(answer.valid()).isTrue();
    return answer.findings().stream()
        .filter(f -> f.code().equals(Optional.of(ApplyWarning.MIGRATION_UNENCRYPTED.code())))
        .map(Finding::message)
        .toList();
  }

  @Test
  void onlyANewOrChangedNetworkWarns() {
    String first = withNetwork("192.168.9.0/24");
    assertThat(warnings(first)).singleElement().asString().contains("unencrypted", "192.168.9.0");

    commit(new LedgerEntry.DefinitionsApplied(AT, first, "root", ""));
    activeConfig = read(first);

    assertThat(warnings(first + "  db: {agent: dummy}\n")).isEmpty();
    assertThat(warnings(YAML)).isEmpty();
    assertThat(warnings(withNetwork("192.168.0.0/16"))).hasSize(1);
  }
}
