package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.core.call.ApiEffect;
import ha.model.json.Json;
import ha.model.message.Code;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An older daemon cannot read a configuration with the newer keys of a webhook. */
class WebhookKeysTest extends HandlerScene {
  @Test
  void newSpellingsWaitForTheUpgrade() {
    String yaml = YAML.replace("name: test", "name: test, detection-max: 5s");
    String body = Json.text(new ApplyRequest("new.yaml", yaml, false, Optional.empty(), ""));

    assertThat(answer(call(Endpoints.APPLY, "", body, leadingIn(4)), ApplyAnswer.class).findings())
        .flatMap(finding -> finding.code().stream().map(Code::value).toList())
        .contains("config-needs-upgrade");
    assertThat(call(Endpoints.APPLY, "", body, leadingIn(5)))
        .anyMatch(ApiEffect.Commit.class::isInstance);
    String released = yaml.replace("-max", "-most");
    String dry = Json.text(new ApplyRequest("new.yaml", released, true, Optional.empty(), ""));
    assertThat(answer(call(Endpoints.APPLY, "", dry, leadingIn(4)), ApplyAnswer.class).valid())
        .isTrue();
  }

  private List<ApiEffect> apply(String keys, int format) {
    String yaml = YAML + "alerts: {chat: {webhook-file: chat, " + keys + "}}\n";
    String body = Json.text(new ApplyRequest("new.yaml", yaml, false, Optional.empty(), ""));
    return call(Endpoints.APPLY, "", body, leadingIn(format));
  }

  @Test
  void theyAreRefusedUntilAllDaemonsKnowThem() {
    for (String keys : List.of("format: json", "template: '{}'", "headers: {A: b}")) {
      assertThat(error(apply(keys, 4)).message())
          .contains(
              "'"
                  + keys.substring(0, keys.indexOf(':'))
                  + "' is not supported until every node runs a newer version");
    }
    assertThat(apply("format: slack", 5).getFirst()).isInstanceOf(ApiEffect.Commit.class);
  }

  @Test
  void aPlainWebhookIsAcceptedDuringAnUpgrade() {
    assertThat(apply("token-file: a", 4).getFirst()).isInstanceOf(ApiEffect.Commit.class);
  }
}
