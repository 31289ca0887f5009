package ha.host.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.vm.HypervisorType;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LibvirtDriverTest {
  @Test
  void separatesTheStatisticsOfDomains() throws IOException {
    Map<String, DomainStats> all =
        LibvirtDriver.SYSTEM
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
}
