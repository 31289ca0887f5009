package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.core.api.InlineVmSamples;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.model.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ValidatedApplyTest {
  private static final String YAML = InlineVmSamples.yaml("libvirt");

  @Test
  void aChangedGuestIsCommittedOnlyAfterAValidDryRun() {
    String changed = YAML.replace("virtio", "virtoi");
    assertThat(requests(changed, false)).containsExactly("dry run");
    assertThat(requests(changed, true)).containsExactly("dry run", "commit");
    assertThat(requests(YAML.replace("<name>", " <name>"), true)).containsExactly("commit");
  }

  private static List<String> requests(String yaml, boolean valid) {
    List<String> seen = new ArrayList<>();
    ApplyAnswer answer =
        new ApplyAnswer(
            1,
            valid ? List.of() : new YamlReader().read("f", "[").findings(),
            "",
            PlanSummary.EMPTY,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    String body = Json.text(new ApplyRequest("f", yaml, false, Optional.empty(), ""));
    new ValidatedApply(
            call -> {
              seen.add(call.read(ApplyRequest.class).dryRun() ? "dry run" : "commit");
              return CompletableFuture.completedFuture(ApiReply.ok(answer));
            },
            InlineVmSamples.read(YAML))
        .send(ApiCall.to(Endpoints.APPLY, body, "root@alice"))
        .join();
    return seen;
  }
}
