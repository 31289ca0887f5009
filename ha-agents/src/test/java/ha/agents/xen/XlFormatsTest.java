package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.xen.Domain;
import ha.host.xen.DomainList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reading the output of xl and its configuration files. */
class XlFormatsTest {
  /** The output of Xen 4.17 while the source's copy still exists. */
  @Test
  void migratedDomainIsSuspended() {
    String heading = "Name  ID  Mem VCPUs\tState\tTime(s)  UUID  Reason-Code\tSecurity Label\n";
    String host = "Domain-0  0  800  1  r-----  197.7 00000000-0000-0000-0000-000000000000  -  -\n";
    String sent =
        "web--migratedaway                            1    96     1     --pss-      32.9"
            + " 28e36fdc-7446-4bf4-861d-df148147ae9e        2                -\n";
    Domain domain = DomainList.read(heading + host + sent).orElseThrow().getLast();
    assertThat(domain.state()).isEqualTo(Domain.State.SHUT_DOWN);
    assertThat(domain.reason()).isEqualTo("suspend");
    String mark = sent.replace("--pss-", "---sw-").replace(" 2 ", " 4 ");
    assertThat(DomainList.read(heading + host + mark).orElseThrow().getLast().sentence())
        .contains("crashed by watchdog");
  }

  @Test
  void disksAreFoundInAllForms() {
    DomainConfig config =
        DomainConfig.read(
            """
            disk = [ 'phy:/dev/vg/a,xvda,w', "file:/srv/b.img,xvdb,w",
              '/srv/c.img,raw,xvdc,rw', 'vdev=xvdd,target=/srv/d,e.img' ]
            name='n' # name='comment'
            maxmem = 0x400 ; memory=512
            """);
    assertThat(config.disks())
        .containsExactly("/dev/vg/a", "/srv/b.img", "/srv/c.img", "/srv/d,e.img");
    assertThat(config.name()).contains("n");
    assertThat(config.memoryMib()).contains(1024L);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          drbd:web,xvda,w | web
          vdev=xvda,script=block-drbd,target=web | web
          tap:aio:/srv/web.raw,xvda,w | /srv/web.raw
          tap2:tapdisk:vhd:/srv/[a].vhd,ioemu:hda,w | /srv/[a].vhd
          format=qcow2,file:/srv/web.qcow2,xvda,w | /srv/web.qcow2
          discard, /dev/vg/a, raw, xvda, rw | /dev/vg/a
          phy:vg/a,xvda,w | vg/a
          ,hdc:cdrom,r | ''
          access=ro,target=/seed | ''
          """)
  void noWritableDiskIsDropped(String disk, String target) {
    XenDefinition vm =
        new XenDefinition("name = 'web'\r\ndisk = ['/old']\ndisk = []\ndisk += ['" + disk + "']");
    assertThat(String.join(" ", vm.writableDisks())).isEqualTo(target);
    assertThat(vm.problems("web")).hasSize(disk.contains("drbd") ? 1 : 0);
  }

  @Test
  void commentsAreNoSettings() {
    String text = "# vif = ['mac=00:16:3e:00:00:01']\n# vfb = ['vnc=1, vncpasswd=x']\n";
    assertThat(new XenDefinition(text))
        .matches(vm -> !vm.hasPassword() && vm.macAddresses().isEmpty());
    assertThat(new XenDefinition(text.replace("#", "")))
        .matches(vm -> vm.hasPassword() && vm.macAddresses().size() == 1);
  }
}
