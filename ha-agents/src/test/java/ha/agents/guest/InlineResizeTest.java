package ha.agents.guest;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.xen.XenDefinition;
import org.junit.jupiter.api.Test;

final class InlineResizeTest {
  @Test
  void changesOnlyTheSizesOfADomain() {
    String before =
        "<?xml version='1.0'?><domain><!-- it's <vcpu>1</vcpu> --><metadata"
            + " a='>'><memory>7</memory><b/></metadata>";
    assertThat(
            new LibvirtDefinition(
                    before
                        + "<memory dumpCore='off'>1024</memory><vcpu cpuset='1-4'"
                        + " current='1'>2</vcpu></domain>")
                .withMemory(512)
                .withCpus(3)
                .text())
        .isEqualTo(
            before
                + "<memory dumpCore='off' unit='MiB'>512</memory><vcpu"
                + " cpuset='1-4'>3</vcpu></domain>");
  }

  @Test
  void changesOnlyTheSizesOfAnXlConfiguration() {
    assertThat(
            new XenDefinition("extra = 'memory=1'; memory = '64'; vcpus=1 # vcpus=9")
                .withMemory(512)
                .withCpus(3)
                .text())
        .isEqualTo("extra = 'memory=1'; memory = 512; vcpus=3 # vcpus=9");
  }
}
