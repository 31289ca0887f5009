package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.core.call.ApiEffect;
import ha.model.Formats;
import ha.model.json.Json;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An older daemon could not fence with a {@code redfish} device. */
class RedfishUpgradeTest extends HandlerScene {
  @Test
  void theAgentIsRefusedUntilAllDaemonsHaveIt() {
    String yaml = YAML.replace("fence_dummy", "redfish");
    String body = Json.text(new ApplyRequest("new.yaml", yaml, false, Optional.empty(), ""));

    assertThat(error(call(Endpoints.APPLY, "", body, leadingIn(Formats.REDFISH - 1))).message())
        .contains("'redfish' is not supported until every node runs a newer version");
    assertThat(call(Endpoints.APPLY, "", body, leadingIn(Formats.REDFISH)))
        .anyMatch(ApiEffect.Commit.class::isInstance);
  }
}
