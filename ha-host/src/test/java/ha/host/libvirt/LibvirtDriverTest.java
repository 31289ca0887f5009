package ha.host.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.vm.HypervisorType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LibvirtDriverTest {
  @Test
  void separatesTheStatisticsOfDomains() throws IOException {
    Map<String, DomainStats> all =
        new LibvirtDriver("test:///default")
            .allStats(true)
            .read(
"""
Domain: 'web'
  state.state=1
  cpu.time=1000000000000000000
  block.0.name=vda
  block.0.wr.bytes=10
  block.11.wr.bytes=5

Domain: 'mail'
  state.state=3
""");
    assertThat(all)
        .hasEntrySatisfying(
            "web",
            web -> {
              assertThat(web.running()).isTrue();
              assertThat(web.counters().writtenBytes()).contains(15L);
              assertThat(web.counters().cpuMillis()).contains(1_000_000_000_000L);
            })
        .hasEntrySatisfying(
            "mail",
            mail -> {
              assertThat(mail.running()).isFalse();
              assertThat(mail.counters().writtenBytes()).isEmpty();
            });
  }

  @Test
  void aDisabledCpuFeatureIsNotOffered() throws IOException {
    DomainCapabilities host =
        LibvirtDriver.SYSTEM
            .domainCapabilities(GuestPlatform.ofNewVm(HypervisorType.KVM))
            .read(
"""
<domainCapabilities><cpu><mode name='host-model' supported='yes'>
  <feature policy='require' name='md-clear'/>
  <feature policy='disable' name='pcid'/>
</mode></cpu></domainCapabilities>
""");
    assertThat(host.extraCpuFeatures()).containsExactly("md-clear");
  }

  @Test
  void thePeriodicQueryGetsTheDiskCountersFromTheKernel(@TempDir Path root) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("run/libvirt/qemu")).resolve("web.pid"), "70");
    Files.writeString(
        Files.createDirectories(root.resolve("proc/70")).resolve("io"),
        "read_bytes: 512\nwrite_bytes: 4096\ncancelled_write_bytes: 0\n");
    assertThat(LibvirtDriver.SYSTEM.allStats(true).words()).doesNotContain("--block");
    assertThat(DomainStats.parse("Domain: 'web'\n"))
        .hasEntrySatisfying(
            "web",
            web ->
                assertThat(web.withProcessIo("web", root).counters().writtenBytes())
                    .contains(4096L));
  }
}
