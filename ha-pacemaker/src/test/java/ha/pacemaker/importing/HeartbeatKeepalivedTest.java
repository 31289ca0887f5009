package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.Finding.Severity;
import ha.model.yaml.write.YamlWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Heartbeat and keepalived clusters are imported as valid configurations. */
class HeartbeatKeepalivedTest {
  private static final String HA_CF =
      """
      # keepalive 1
      deadtime 30	# seconds
      auto_failback off
      node alice
      node	bob carol
      stonith_host * baytech 10.0.0.3 login secret
      """;

  private static final String KEEPALIVED =
      """
      ! Two addresses outside, one inside.
      global_defs { router_id web1 }
      vrrp_instance outside {
        state MASTER
        interface eth0
        virtual_router_id 51   # {
        authentication { auth_type PASS
          auth_pass "s3 cr3t" }
        unicast_src_ip 10.0.0.1
        unicast_peer { 10.0.0.2
        }
        virtual_ipaddress {
          192.0.2.10/24 dev eth1 label eth1:1
        }
        virtual_ipaddress_excluded {
          2001:db8::10/64
          192.0.2.10
        }
        track_script { chk_proxy }
      }
      vrrp_instance inside {
        interface eth2
        virtual_ipaddress { 10.9.0.1 }
      }
      vrrp_sync_group both {
        group {
          outside
          inside
        }
      }
      """;

  @Test
  void aLineOfHaresourcesIsAGroupBehindItsVolume() {
    Imported imported =
        HeartbeatImport.of(
            "haresources",
            """
            # alice 10.9.9.9
            alice 10.0.0.80/24/eth0:0/10.0.0.255 drbddisk::r0 \\
              Filesystem::/dev/drbd0::/srv/data/::ext4::noatime httpd
            bob IPaddr2::10.0.0.81 own::vg1
            """,
            Map.of("ha.cf", HA_CF));

    assertThat(written(imported))
        .contains(
            "cluster: {name: heartbeat, detection: 30s, default-stickiness: 1000, fencing: false}",
            "carol: {links: [carol]}",
            "with: {address: 10.0.0.80, interface: eth0, label: eth0:0, prefix: 24}",
            "with: {device: /dev/drbd0, directory: /srv/data/, options: noatime, type: ext4}",
            "httpd: {agent: systemd:httpd",
            "prefers: {alice: 100}",
            "together: [alice-services, disk-r0.promoted]",
            "order: [disk-r0.promote, alice-services]")
        .doesNotContain("10.9.9.9");
    assertThat(imported.notes().toString())
        .contains(
            "haresources:4:1",
            "the script own was given arguments",
            "take: vg1",
            "ha.cf:2:1",
            "deadtime 30")
        .contains("stonith_host * baytech; ")
        .doesNotContain("login secret");
  }

  @Test
  void scriptsKeepTheirArguments() {
    Imported imported =
        HeartbeatImport.of(
            "haresources",
            "alice Xen::/etc/xen/vm1.cfg LVM::vg0 apache::/etc/apache2.conf MailTo::a@b.org::Moved"
                + " portblock::tcp::80\nbob Xinetd LVM::vg1::vg2\n",
            Map.of());

    assertThat(written(imported))
        .contains("vm1:", "agent: xen", "with: {config: /etc/xen/vm1.cfg}")
        .contains("agent: ocf:heartbeat:LVM", "with: {volgrpname: vg0}")
        .contains("agent: ocf:heartbeat:apache", "with: {configfile: /etc/apache2.conf}")
        .contains("with: {email: a@b.org, subject: Moved}", "with: {portno: 80, protocol: tcp}")
        .contains("agent: ocf:heartbeat:Xinetd");
    assertThat(imported.notes().toString()).contains("does not take: vg1 vg2");
  }

  @Test
  void haCfSaysWhatSwitchesNodesOffAndWhereTheyAre() {
    String cf =
        """
        node alice bob
        deadtime 500ms
        ucast eth1 10.0.0.1
        ucast eth1 10.0.0.2
        stonith_host alice external/ipmi bob 10.0.9.2 admin geheim lanplus
        stonith_host carol external/ipmi bob 10.0.9.2 admin geheim lanplus
        stonith_host bob external/ipmi alice 10.0.9.1 admin geheim
        stonith_host bob apcmaster 10.0.9.3 admin geheim
        """;
    Imported imported = HeartbeatImport.of("h", "alice 10.0.0.80\n", Map.of("ha.cf", cf));

    assertThat(written(imported))
        .contains("bob: {links: [bob], fence: [bob-bmc]}")
        .contains("address: 10.0.9.2", "user: admin", "password-file: secrets/bob-bmc")
        .doesNotContain("fencing: false", "detection", "bob-bmc-2", "geheim");
    assertThat(imported.notes().toString())
        .contains("ucast' lines in ha.cf contain 10.0.0.1 (eth1), 10.0.0.2 (eth1)")
        .contains("deadtime 500ms: detection is 1s", "the agent fence_apc", "interface=lanplus")
        .doesNotContain("geheim", "these nodes have no fence device");
  }

  @Test
  void withoutHaCfTheNodesAreThoseThatArePreferred() {
    Imported imported = HeartbeatImport.of("h", "alice drbddisk 10.0.0.80\n", Map.of());

    assertThat(written(imported)).contains("nodes:\n  alice: ");
    assertThat(imported.notes().toString())
        .contains("the other node is not known", "drbddisk::NAME");
  }

  @Test
  void nodeNamesIgnoreLetterCaseAndNetmasksAreKept() {
    Imported imported = ImportSample.HARESOURCES.imported(ImportSample.HARESOURCES.text);

    assertThat(written(imported))
        .contains("{address: 192.0.2.10, interface: eth0, label: eth0:1, prefix: 26}")
        .doesNotContain("ALICE", "carol: ");
    assertThat(imported.notes().toString())
        .contains("haresources:4:1: '192.0.2.255' of address 192.0.2.11")
        .contains("haresources:5:1: the start order changed: drbddisk::r1 is promoted before LVM")
        .contains("haresources:7:1: the preferred node carol is not in ha.cf");
  }

  @Test
  void aCommentThatEndsWithABackslashDoesNotHideTheNextLine() {
    String text = "# alice old \\\nbob IPv6addr::2001:db8::1/64\n";

    assertThat(written(HeartbeatImport.of("h", text, Map.of())))
        .contains("{address: 2001:db8::1, prefix: 64}");
  }

  @Test
  void aDirectiveWithoutAValueSaysNothing() {
    Imported imported =
        HeartbeatImport.of(
            "h", "alice 10.0.0.80\n", Map.of("ha.cf", "auto_failback\nnode\nnode bob\n"));

    assertThat(written(imported))
        .contains("bob: {links: [bob]}")
        .doesNotContain("default-stickiness");
  }

  @Test
  void anInstanceOfKeepalivedIsAGroupOfItsAddresses() {
    Imported imported = keepalived("k.conf", KEEPALIVED);

    assertThat(written(imported))
        .contains(
            "node-10.0.0.2: {links: [10.0.0.2]}",
            "web1: {links: [10.0.0.1]}",
            "with: {address: 192.0.2.10, interface: eth1, label: eth1:1, prefix: 24}",
            "with: {address: 2001:db8::10, interface: eth0, prefix: 64}",
            "with: {address: 10.9.0.1, interface: eth2, prefix: 32}",
            "prefers: {web1: 100}",
            "together: [inside, outside]");
    assertThat(imported.notes().toString())
        .contains(
            "k.conf:19:1: vrrp_instance outside: track_script: chk_proxy",
            "k.conf:17:1: vrrp_instance outside: virtual_ipaddress_excluded: 192.0.2.10; ",
            "k.conf:6:1: vrrp_instance outside: virtual_router_id 51",
            "k.conf:8:1: vrrp_instance outside: authentication: auth_pass (hidden)")
        .doesNotContain("cr3t");
  }

  @Test
  void reportsThePositionOfAnUnclosedBlock() {
    assertThatThrownBy(() -> keepalived("k", "\nvrrp_instance a {\n interface b\n"))
        .hasMessage("k:2:1: this block is not closed");
    assertThatThrownBy(() -> keepalived("k", "a\n}\n}")).hasMessageStartingWith("k:2:1: ");
    assertThatThrownBy(() -> keepalived("k", "global_defs {\n}\n"))
        .hasMessageContaining("no vrrp_instance has an address");
  }

  private static Imported keepalived(String file, String text) {
    return KeepalivedImport.of(file, text, IncludedFiles::onDisk);
  }

  static String written(Imported imported) {
    String yaml = YamlWriter.write(imported.definitions());
    assertThat(new YamlReader().read("ha.yaml", yaml).findings())
        .extracting(Finding::severity)
        .doesNotContain(Severity.ERROR);
    return yaml;
  }
}
