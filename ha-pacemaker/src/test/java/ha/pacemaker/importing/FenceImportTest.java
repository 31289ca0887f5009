package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.yaml.YamlReader;
import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.cib.CibDocument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the import of fence devices. */
class FenceImportTest {
  private static final String THREE =
      "<node id='1' uname='alice'/><node id='2' uname='bob'/><node id='3' uname='carol'/>";
  private static final String TWO = "<node id='1' uname='alice'/><node id='2' uname='bob'/>";

  /** Spellings that Pacemaker's own reader takes. */
  @Test
  void parsesTheHostMapLikePacemaker() {
    assertThat(HostMap.read("alice:1;bob=2,3 carol:a=b\\tdave:4".replace("\\t", "\t")))
        .containsExactly(
            entry("alice", "1"), entry("bob", "2,3"), entry("carol", "a=b"), entry("dave", "4"));
    assertThat(HostMap.read(" ;alice;bob:;:5; carol:My\\ VM\\;1;"))
        .containsExactly(entry("carol", "My VM;1"));
  }

  @Test
  void nodesAreNamedAsTheyAreDefined() {
    Imported imported =
        imported(TWO, device("pdu", "fence_apc", Map.of("pcmk_host_map", "Alice:1,2;BOB:3")));

    assertThat(of(imported, "pdu").parameters()).containsEntry("host-map", "alice:1,2;bob:3");
    assertThat(yaml(imported)).contains("alice: {links: [alice], fence: [pdu]}");
  }

  @Test
  void aNameWithABlankNeedsADeviceOfItsOwn() {
    Imported imported =
        imported(
            TWO, device("vm", "fence_vmware_soap", Map.of("pcmk_host_map", "alice:My\\ VM;bob:b")));

    assertThat(of(imported, "vm").parameters()).containsEntry("host-map", "bob:b");
    assertThat(toDo(imported)).anyMatch(n -> n.contains("plug: \"My VM\""));
  }

  @Test
  void pluginsOfClusterGlueBecomeFenceAgents() {
    Imported imported =
        imported(
            TWO,
            device(
                "ilo",
                "external/riloe",
                Map.of(
                    "hostlist", "alice",
                    "ilo_hostname", "10.0.9.1",
                    "ilo_user", "ha",
                    "ilo_password", "hunter2",
                    "ilo_can_reset", "0")),
            device(
                "vcenter",
                "external/vcenter",
                Map.of("HOSTLIST", "alice=VMA;bob", "VI_SERVER", "10.0.9.9")));

    assertThat(of(imported, "ilo").agent()).isEqualTo("fence_ilo");
    assertThat(of(imported, "ilo").parameters())
        .containsExactly(
            entry("ip", "10.0.9.1"),
            entry("password-file", "secrets/ilo"),
            entry("username", "ha"));
    assertThat(of(imported, "vcenter").parameters())
        .containsExactly(entry("host-map", "alice:VMA;bob:bob"), entry("ip", "10.0.9.9"));
    assertThat(yaml(imported))
        .contains("alice: {links: [alice], fence: [ilo, vcenter]}")
        .contains("bob: {links: [bob], fence: [vcenter]}");
    assertThat(imported.notes()).anyMatch(n -> n.text().contains("ilo_can_reset=0"));
  }

  @Test
  void fenceRedfishBecomesTheBuiltInAgentWherePossible() {
    Imported imported =
        imported(
            TWO,
            device(
                "a",
                "fence_redfish",
                Map.of(
                    "ip",
                    "10.0.9.1:8443",
                    "login",
                    "ha",
                    "passwd",
                    "hunter2",
                    "systems_uri",
                    "/redfish/v1/Systems/1",
                    "ssl_insecure",
                    "1",
                    "pcmk_host_list",
                    "alice")),
            device("b", "fence_redfish", Map.of("pcmk_host_map", "bob:10.0.9.2")));

    assertThat(of(imported, "a").agent()).isEqualTo("redfish");
    assertThat(of(imported, "a").parameters())
        .containsExactly(
            entry("address", "10.0.9.1"),
            entry("password-file", "secrets/a"),
            entry("port", "8443"),
            entry("system", "/redfish/v1/Systems/1"),
            entry("user", "ha"));
    assertThat(toDo(imported)).anyMatch(n -> n.contains("hactl fence certificate --address"));
    assertThat(of(imported, "b").agent()).isEqualTo("fence_redfish");
  }

  @Test
  void theSecretsOfADeviceGoIntoFilesOfTheirOwn() {
    Imported imported =
        imported(
            TWO,
            device("a", "fence_apc_snmp", Map.of("community", "x", "snmp_priv_passwd", "y")),
            device("b", "external/ipmi", Map.of("passwd", "/etc/bmc", "passwd_method", "file")));

    assertThat(of(imported, "a").parameters())
        .containsExactly(
            entry("community-file", "secrets/a"),
            entry("snmp_priv_passwd-file", "secrets/a-snmp-priv-passwd"));
    assertThat(of(imported, "b").parameters()).containsExactly(entry("password-file", "/etc/bmc"));
  }

  @Test
  void aDeviceKeepsTheTimeThatItNeedsToSwitchOff() {
    Imported imported =
        imported(
            TWO,
            device("a", "fence_x", Map.of("pcmk_reboot_timeout", "300")),
            device("b", "fence_x", Map.of("pcmk_off_timeout", "2m", "pcmk_reboot_timeout", "5m")));

    assertThat(of(imported, "a").parameters()).containsExactly(entry("timeout", "5min"));
    assertThat(of(imported, "b").parameters()).containsExactly(entry("timeout", "2min"));
  }

  @Test
  void sbdBecomesMessagesOnADisk() {
    Imported imported =
        imported(
            TWO,
            device("one", "external/sbd", Map.of("sbd_device", "/dev/sdb;/dev/sdc")),
            device("two", "fence_sbd", Map.of("devices", "/dev/sdb")),
            device("none", "external/sbd", Map.of()));

    assertThat(of(imported, "one").agent()).isEqualTo("disk");
    assertThat(of(imported, "one").parameters()).containsExactly(entry("device", "/dev/sdb"));
    assertThat(of(imported, "two").parameters()).containsExactly(entry("device", "/dev/sdb"));
    assertThat(toDo(imported))
        .anyMatch(n -> n.contains("hactl fence disk create"))
        .anyMatch(n -> n.contains("several disks") && n.contains("/dev/sdc"))
        .anyMatch(n -> n.contains("fence device none") && n.contains("SBD_DEVICE"));
  }

  @Test
  void watchdogsCountWithAndWithoutADevice() {
    String option = "<nvpair id='o' name='%s' value='%s'/>";
    String bmc = device("bmc", "fence_ipmilan", Map.of("pcmk_host_list", "alice"));
    Imported named = imported(THREE, device("watchdog", "fence_watchdog", Map.of()));
    Imported three =
        imported(THREE, option.formatted("fencing-watchdog-timeout", "10"), List.of(bmc));
    Imported off =
        imported(THREE, option.formatted("stonith-watchdog-timeout", "0s"), List.of(bmc));
    Imported two = imported(TWO, option.formatted("stonith-watchdog-timeout", "-1"), List.of(bmc));

    assertThat(yaml(named)).contains("watchdog: {agent: watchdog}");
    assertThat(new YamlReader().read("f", yaml(named)).definitions()).isPresent();
    assertThat(yaml(three))
        .contains("watchdog: {agent: watchdog}")
        .contains("alice: {links: [alice], fence: [bmc, watchdog]}")
        .contains("bob: {links: [bob], fence: [watchdog]}");
    assertThat(yaml(off)).doesNotContain("watchdog");
    assertThat(yaml(two)).doesNotContain("watchdog");
  }

  /** A delay before a node is fenced means that this node should survive a split. */
  @Test
  void nodeWithALongerFenceDelayIsPreferred() {
    Imported each =
        imported(
            TWO,
            device("a", "fence_x", Map.of("pcmk_host_list", "alice", "pcmk_delay_base", "15s")),
            device("b", "fence_x", Map.of("pcmk_host_list", "bob", "delay", "5")));
    Imported mapped =
        imported(TWO, device("all", "fence_x", Map.of("pcmk_delay_base", "alice:0;Bob:1min")));
    Imported same = imported(TWO, device("all", "fence_x", Map.of("pcmk_delay_base", "5s")));

    assertThat(yaml(each)).contains("alice: {links: [alice], fence: [a], preference: 10}");
    assertThat(yaml(mapped)).contains("bob: {links: [bob], fence: [all], preference: 60}");
    assertThat(yaml(each) + yaml(same)).containsOnlyOnce("preference");
  }

  private static String device(String id, String type, Map<String, String> parameters) {
    StringBuilder pairs = new StringBuilder();
    new TreeMap<>(parameters)
        .forEach((name, value) ->
            pairs.append(
                "<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(id, name, name, value)));
    return "<primitive id='%s' class='stonith' type='%s'><instance_attributes id='%s-i'>%s"
            .formatted(id, type, id, pairs)
        + "</instance_attributes></primitive>";
  }

  private static Imported imported(String nodes, String... devices) {
    return imported(nodes, "", List.of(devices));
  }

  private static Imported imported(String nodes, String options, List<String> devices) {
    String cib =
        """
        <cib><configuration>
         <crm_config><cluster_property_set id='s'>%s</cluster_property_set></crm_config>
         <nodes>%s</nodes><resources>%s</resources><constraints/>
        </configuration></cib>
        """
            .formatted(options, nodes, String.join("\n", devices));
    return PacemakerImport.of(
        CibDocument.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> ZoneOffset.UTC),
        Optional.empty(),
        Instant.EPOCH);
  }

  private static FenceDeviceDefinition of(Imported imported, String device) {
    SortedMap<DeviceId, FenceDeviceDefinition> all = imported.definitions().fenceDevices();
    return Optional.ofNullable(all.get(new DeviceId(device))).orElseThrow();
  }

  private static List<String> toDo(Imported imported) {
    return imported.notes().stream()
        .filter(note -> note.kind() == ImportNote.Kind.TO_DO)
        .map(ImportNote::toString)
        .toList();
  }

  private static String yaml(Imported imported) {
    return YamlWriter.write(imported.definitions());
  }
}
