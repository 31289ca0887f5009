package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;

/** How {@code hactl status} shows fence devices that no real fence has proved. */
class StatusIdentityTest extends CommandTest {
  private Run status(String proof, int width) {
    String json = Json.text(Samples.healthy()).replace("REAL_FENCE", proof);
    daemon().on(Endpoints.STATUS, _ -> Json.read(json, ClusterStatus.class));
    return run().width(width).hactl("status");
  }

  @Test
  void unprovenDevicesGetNoCheckMarkButTheClusterIsHealthy() {
    Run run = status("UNPROVEN", 160);

    assertThat(run.out().lines().findFirst().orElseThrow()).contains("✔ healthy");
    assertThat(run.out()).doesNotContain("✔ fencing").contains("▲ fencing checked", "untested");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aMatchingGuidIsNoRealTest() {
    assertThat(status("GUID", 160).out()).doesNotContain("✔ fencing").contains("untested");
  }
}
