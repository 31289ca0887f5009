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
    assertThat(run.out())
        .doesNotContain("✔ fencing")
        .contains(
            "not been verified that they control the right server; run on another node:"
                + " hactl fence test alice --power-cycle");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aNarrowTerminalKeepsTheHint() {
    assertThat(status("UNPROVEN", 50).out().replaceAll("\\s+", " "))
        .contains("not been verified that they control the right server");
  }

  @Test
  void aMatchingGuidIsProofButNoRealTest() {
    assertThat(status("GUID", 160).out())
        .contains(
            "✔ fencing checked",
            "system GUID matches, but the devices have never been tested with a power cycle");
  }
}
