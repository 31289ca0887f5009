package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.host.xen.XenDriver;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HypervisorTest {
  private static String failedCreate(String output) throws InterruptedException {
    Calls calls =
        new Calls("xen", "web")
            .running((_, _) -> new CommandOutcome.Exited(3, output, Duration.ZERO));
    return Hypervisor.here(calls.of(Operation.START))
        .change(XenDriver.XL.create(Path.of("web.cfg")))
        .reason();
  }

  @Test
  void reportsTheCauseInsteadOfTheCleanup() throws Exception {
    String output =
        """
        Parsing config from web.cfg
        libxl: error: libxl_exec.c:117:libxl_report_child_exitstatus: vif-bridge exited with error status 1
        libxl: error: libxl_device.c:1232:device_hotplug_child_death_cb: script: Could not find bridge device br7
        libxl: error: libxl_create.c:1938:domcreate_attach_devices: Domain 5:unable to add vif devices
        libxl: error: libxl_domain.c:1183:libxl__destroy_domid: Domain 5:Non-existant domain
        libxl: error: libxl_domain.c:1137:domain_destroy_callback: Domain 5:Unable to destroy guest
        libxl: error: libxl_domain.c:1064:domain_destroy_cb: Domain 5:Destruction of domain failed
        """;
    assertThat(failedCreate(output))
        .isEqualTo(
            "xl create here exited with code 3: vif-bridge exited with error status 1; script:"
                + " Could not find bridge device br7; Domain 5:unable to add vif devices");
  }

  @Test
  void reportsTheLastLinesIfNoLibraryLoggedAnError() throws Exception {
    assertThat(failedCreate("a\nb\nc\nFailed to parse config\n"))
        .endsWith(": b; c; Failed to parse config");
  }
}
