package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.cib.CibDocument;
import ha.pacemaker.cib.CorosyncConf;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One configuration with something of everything. */
class PacemakerImportTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final String CIB =
      """
      <cib>
       <configuration>
        <crm_config>
         <cluster_property_set id="cib-bootstrap-options">
          <nvpair id="o1" name="stonith-enabled" value="True"/>
          <nvpair id="o2" name="dc-version" value="2.1.5"/>
          <nvpair id="o3" name="stonith-timeout" value="90"/>
          <nvpair id="o4" name="no-quorum-policy" value="suicide"/>
         </cluster_property_set>
        </crm_config>
        <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
        <resources>
         <primitive id="pdu" class="stonith" type="fence_apc">
          <instance_attributes id="p">
           <nvpair id="p1" name="pcmk_host_map" value="alice:1;bob:2"/>
           <nvpair id="p2" name="ip" value="10.0.9.9"/>
           <nvpair id="p3" name="passwd" value="hunter2"/>
          </instance_attributes>
         </primitive>
         <primitive id="alice-bmc" class="stonith" type="external/ipmi">
          <instance_attributes id="b">
           <nvpair id="b1" name="hostname" value="alice"/>
           <nvpair id="b2" name="ipaddr" value="10.0.9.1"/>
           <nvpair id="b3" name="userid" value="ha"/>
           <nvpair id="b4" name="passwd" value="hunter2"/>
          </instance_attributes>
         </primitive>
         <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
          <instance_attributes id="w"><nvpair id="w1" name="state" value="/run/w"/>
          </instance_attributes>
          <meta_attributes id="m">
           <nvpair id="m1" name="target-role" value="Started"/>
           <nvpair id="m2" name="resource-stickines" value="5"/>
          </meta_attributes>
          <operations>
           <op id="mon" name="monitor" interval="10" timeout="20" on-fail="fence"/>
          </operations>
         </primitive>
        </resources>
        <constraints>
         <rsc_location id="here" rsc="web">
          <rule id="r" score="100"><expression id="e" attribute="#id" operation="eq" value="2"/>
          </rule>
         </rsc_location>
         <rsc_location id="lost" rsc="nothing" node="bob" score="5"/>
         <rsc_location id="dev" rsc="pdu" node="bob" score="5"/>
         <rsc_location id="day" rsc="web">
          <rule id="q" score="50">
           <date_expression id="d" operation="date_spec"><date_spec id="s" hours="9-17"/>
           </date_expression>
          </rule>
         </rsc_location>
        </constraints>
        <fencing-topology>
         <fencing-level id="f" index="3" target="bob" devices="pdu,gone"/>
        </fencing-topology>
        <alerts><alert id="a" path="/usr/bin/mail-me"/></alerts>
       </configuration>
       <status/>
      </cib>
      """;

  private static final String COROSYNC =
      """
      totem { # not read: a section begins at the end of a line
      }
      totem {
        cluster_name: xen-ha
        token: 3000
      }
      nodelist {
        node {
          ring0_addr: 10.0.0.1
          ring1_addr: 192.168.9.1
          name: alice
          nodeid: 1
        }
        node {
          ring0_addr: 10.0.0.2
          ring1_addr: 192.168.9.2
          nodeid: 2
          quorum_votes: 2
        }
      }
      """
          .replace(" # not read: a section begins at the end of a line", "");

  private static Imported imported() {
    return PacemakerImport.of(
        CibDocument.read("cib.xml", CIB.getBytes(StandardCharsets.UTF_8), () -> BERLIN),
        Optional.of(CorosyncConf.read("corosync.conf", COROSYNC)),
        NOW);
  }

  @Test
  void theFileIsShortAndOurs() {
    String yaml = YamlWriter.write(imported().definitions());

    assertThat(yaml)
        .contains("name: xen-ha", "fence-timeout: 90s", "no-quorum-policy: fence")
        .contains("alice: {links: [10.0.0.1, 192.168.9.1], fence: [pdu, alice-bmc]}")
        .contains("bob: {links: [10.0.0.2, 192.168.9.2], fence: [pdu], votes: 2}")
        .contains("address: 10.0.9.1", "password-file: secrets/alice-bmc", "user: ha")
        .contains("host-map: \"alice:1;bob:2\"", "passwd-file: secrets/pdu")
        .contains("monitor: {interval: 10s, on-fail: fence, timeout: 20s}")
        .contains("x-resource-stickines: 5")
        .contains("{attribute: \"#uname\", is: bob}")
        .contains("{calendar: {hours: 9-17, zone: Europe/Berlin}}")
        .doesNotContain("hunter2")
        .contains("defaults:\n  resources: {migration-threshold: INFINITY}\n\n");
  }

  @Test
  void suggestsTheBuiltInAgentForVirtualDomain() {
    String cib =
        """
        <cib><configuration><crm_config/><nodes><node id="1" uname="alice"/></nodes><resources>
          <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain"/>
        </resources><constraints/></configuration></cib>
        """;
    Imported imported =
        PacemakerImport.of(
            CibDocument.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> BERLIN),
            Optional.empty(),
            NOW);

    assertThat(YamlWriter.write(imported.definitions())).contains("ocf:heartbeat:VirtualDomain");
    assertThat(imported.notes())
        .filteredOn(note -> note.kind() == ImportNote.Kind.SUGGESTION)
        .extracting(ImportNote::advice)
        .containsExactly("for its parameters, run: hactl agents show libvirt");
  }

  @Test
  void itIsReadBackWithoutErrors() {
    ReadResult read = new YamlReader().read("ha.yaml", YamlWriter.write(imported().definitions()));

    assertThat(read.findings()).isEmpty();
    assertThat(read.definitions()).isPresent();
  }

  @Test
  void nothingIsDroppedInSilence() {
    List<String> notes = imported().notes().stream().map(ImportNote::toString).toList();

    assertThat(notes)
        .anyMatch(n -> n.contains("cib.xml:6:5: cluster option dc-version=2.1.5"))
        .anyMatch(n -> n.contains("the secret passwd of fence device pdu is not imported"))
        .anyMatch(n -> n.contains("resource-stickines=5"))
        .anyMatch(n -> n.contains("constraint lost: there is no resource nothing"))
        .anyMatch(n -> n.contains("constraint dev: fence devices are not resources"))
        .anyMatch(n -> n.contains("device gone in a fencing level: the device does not exist"))
        .anyMatch(n -> n.contains("if a rule has no time zone, its dates and hours"))
        .anyMatch(n -> n.contains("alert agents still run as hacluster"))
        .anyMatch(n -> n.contains("corosync.conf:5:3: totem.token: 3000"))
        .noneMatch(n -> n.contains("hunter2") || n.contains("10.0.0.2"));
  }

  @Test
  void parametersOfFenceDevicesArriveWhereTheyAreTaken() {
    String cib =
        """
        <cib><configuration><crm_config/><nodes><node id="1" uname="alice"/></nodes><resources>
         <primitive id="pdu" class="stonith" type="fence_apc_snmp"><instance_attributes id="a">
          <nvpair id="a1" name="password" value="x"/>
          <nvpair id="a2" name="snmp_priv_passwd" value="y"/>
          <nvpair id="a3" name="pcmk_host_map" value="alice=1;bob:2"/>
          <nvpair id="a4" name="pcmk_reboot_action" value="off"/></instance_attributes></primitive>
         <primitive id="bmc" class="stonith" type="external/ipmi"><instance_attributes id="b">
          <nvpair id="b1" name="ipaddr" value="192.0.2.8"/><nvpair id="b2" name="ipport" value="7"/>
          <nvpair id="b3" name="userid" value="ha"/><nvpair id="b4" name="passwd" value="x"/>
          <nvpair id="b5" name="priv" value="OPERATOR"/><nvpair id="b6" name="hostname" value="bob"/>
          <nvpair id="b7" name="passwd_method" value="param"/></instance_attributes></primitive>
        </resources><constraints/></configuration><status/></cib>
        """;
    Imported imported =
        PacemakerImport.of(
            CibDocument.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> BERLIN),
            Optional.empty(),
            NOW);
    assertThat(parameters(imported, "pdu"))
        .containsEntry("host-map", "alice:1;bob:2")
        .containsEntry("password-file", "secrets/pdu")
        .containsEntry("snmp_priv_passwd-file", "secrets/pdu-snmp-priv-passwd");
    assertThat(parameters(imported, "bmc"))
        .containsExactly(
            entry("address", "192.0.2.8"),
            entry("password-file", "secrets/bmc"),
            entry("port", "7"),
            entry("privilege", "operator"),
            entry("user", "ha"));
    assertThat(imported.notes()).anyMatch(n -> n.advice().contains("fence-action: off"));
  }

  private static Map<String, String> parameters(Imported imported, String device) {
    return imported.definitions().fenceDevices().values().stream()
        .filter(d -> d.id().value().equals(device))
        .findFirst()
        .orElseThrow()
        .parameters();
  }

  /** The import report and the check of its result suggest the same fix. */
  @ParameterizedTest
  @ValueSource(strings = {"fence_crosslink", "fence_rcd_serial"})
  void fenceAgentThatProvesNothingIsNamedWithWhatToTake(String type) {
    String cib =
        """
        <cib><configuration><crm_config/><nodes><node id="1" uname="alice"/></nodes>
         <resources><primitive id="old" class="stonith" type="%s"/></resources><constraints/>
        </configuration><status/></cib>
        """
            .formatted(type);
    Imported imported =
        PacemakerImport.of(
            CibDocument.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> BERLIN),
            Optional.empty(),
            NOW);
    assertThat(imported.notes())
        .anyMatch(
            n -> n.kind() == ImportNote.Kind.TO_DO && n.advice().contains("hactl fence confirm"));
    assertThat(new YamlReader().read("f", YamlWriter.write(imported.definitions())).findings())
        .anyMatch(f -> f.fix().contains("hactl fence confirm"));
  }

  @Test
  void reportsPartlyImportedElements() {
    String cib =
        """
        <cib>
         <configuration>
          <nodes><node id="1" uname="alice"/></nodes>
          <resources>
           <primitive id="fs" class="ocf" provider="heartbeat" type="Dummy"/>
           <clone id="disk-clone">
            <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
            </meta_attributes>
            <primitive id="disk" class="ocf" provider="pacemaker" type="Stateful"/>
           </clone>
          </resources>
          <constraints>
           <rsc_colocation id="c" score="INFINITY">
            <resource_set id="c1" role="Promoted">
             <resource_ref id="disk-clone"/><resource_ref id="fs"/>
            </resource_set>
           </rsc_colocation>
           <rsc_order id="o" first="disk-clone" then="disk-clone"/>
          </constraints>
          <tags><tag id="t"><obj_ref id="disk"/><obj_ref id="fs"/></tag></tags>
         </configuration>
        </cib>
        """;

    Imported imported =
        PacemakerImport.of(
            CibDocument.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> BERLIN),
            Optional.empty(),
            NOW);

    assertThat(imported.notes().stream().map(ImportNote::text))
        .contains(
            "constraint c: fs is not promotable, so it is removed from the set",
            "rsc_order o: its two resources are the same, or belong to the same clone",
            "tag t: disk is part of a clone; Pacemaker ignores it and the rest");
  }
}
