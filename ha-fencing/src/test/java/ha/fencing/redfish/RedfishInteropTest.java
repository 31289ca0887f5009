package ha.fencing.redfish;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.Programs;
import ha.fencing.ipmi.Rig;
import ha.fencing.redfish.sim.RedfishQuirk;
import ha.model.json.Json;
import ha.testing.NeedsPackages;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Three independent clients control the simulator, so that it is not merely our own idea of
 * Redfish.
 */
class RedfishInteropTest extends RedfishFixture {
  private static void run(String input, String... command) throws Exception {
    // Without the caller's proxy and CA settings.
    Programs.Ran ran =
        Programs.run(
            input,
            Stream.concat(Stream.of("env", "-i", "PATH=/usr/sbin:/usr/bin"), Stream.of(command))
                .toArray(String[]::new));
    assertThat(ran.code()).as(ran.output()).isZero();
  }

  @Test
  @NeedsPackages
  void fenceRedfishReboots() throws Exception {
    Programs.need("fence_redfish", "fence-agents");
    enable(RedfishQuirk.CHUNKED, RedfishQuirk.ANSWERS_WITH_TASK, RedfishQuirk.REDIRECTS);
    run(
        "ip=%s\nusername=ha\npassword=%s\nssl_insecure=1\naction=reboot\n"
            .formatted(bmc.origin(), Rig.PASSWORD),
        "fence_redfish");
    assertThat(bmc.commands()).containsExactly("ForceOff", "On");
  }

  @Test
  @NeedsPackages
  void redfishtoolPowersOffInASession() throws Exception {
    Programs.need("redfishtool", "redfishtool");
    enable(RedfishQuirk.SESSIONS_ONLY, RedfishQuirk.ACTION_INFO);
    Path login =
        Rig.secret(directory, "login", Json.text(Map.of("user", "ha", "password", Rig.PASSWORD)));
    run(
        "",
        "redfishtool",
        "-r",
        bmc.origin().toString(),
        "-c",
        login.toString(),
        "-S",
        "Always",
        "-A",
        "Session",
        "Systems",
        "-1",
        "reset",
        "ForceOff");
    assertThat(power.isOn()).isFalse();
    assertThat(bmc.openSessions()).isZero();
  }

  @Test
  void sushyReadsTheSystemAndItsErrors() throws Exception {
    Programs.need("/usr/lib/python3/dist-packages/sushy", "python3-sushy");
    enable(RedfishQuirk.CONFLICT_WHEN_OFF);
    String script =
        """
        import sushy
        root = sushy.Sushy("https://%s", auth=sushy.auth.BasicAuth("ha", "%s"), verify=False)
        system, = root.get_system_collection().get_members()
        assert (system.uuid, system.power_state) == ("%s", sushy.PowerState.ON)
        system.reset_system(sushy.ResetType.FORCE_OFF)
        system.refresh()
        assert system.power_state == sushy.PowerState.OFF
        try:
            system.reset_system(sushy.ResetType.FORCE_OFF)
        except sushy.exceptions.HTTPError as error:
            assert error.status_code == 409 and "The request failed" in error.detail
            system.reset_system(sushy.ResetType.ON)
        """
            .formatted(bmc.origin(), Rig.PASSWORD, bmc.behavior.uuid);
    run(script, "python3", "-");
    assertThat(bmc.commands()).containsExactly("ForceOff", "ForceOff", "On");
  }
}
