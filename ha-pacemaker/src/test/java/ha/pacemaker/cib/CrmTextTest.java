package ha.pacemaker.cib;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.importing.Imported;
import ha.pacemaker.importing.PacemakerImport;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that crm shell output has the same meaning as the XML that it was generated from. */
class CrmTextTest {
  private static final String CRM =
      """
      node 1: alice \\
      	attributes rack=a standby=off \\
      	utilization cpu=4
      node 2: bob
      primitive disk ocf:linbit:drbd \\
      	params drbd_resource=r0 \\
      	op monitor interval=29s role=Promoted \\
      	op monitor interval=31s role=Unpromoted
      primitive files Filesystem \\
      	params device="/dev/drbd0" directory="/srv/my data" fstype=ext4 \\
      	meta migration-threshold=3 \\
      	op monitor interval=20s timeout=40s OCF_CHECK_LEVEL=10 \\
      	op start timeout=60s interval=0s
      primitive power fence_ipmilan \\
      	params ip=10.0.9.1 pcmk_host_list="alice bob"
      rsc_template server systemd:nginx op monitor interval=10s
      primitive web @server
      primitive other @server meta target-role=Stopped
      group site files web
      clone copies other meta interleave=true
      ms data disk \\
      	meta promoted-max=1 notify=true
      location likes site 100: alice
      location rules site \\
      	rule $role=Promoted -inf: not_defined connectivity or connectivity number:lt 2 \\
      	rule 50: date spec hours=9-17 weekdays=1-5
      location both { web copies } -inf: bob
      colocation with inf: site data:Promoted
      colocation sets 10: ( files web ) copies
      order after Mandatory: data:promote site:start symmetrical=false
      order optional 0: copies site
      rsc_ticket here berlin: site loss-policy=stop
      fencing_topology alice: power bob: power
      tag all site copies
      property cib-bootstrap-options: \\
      	cluster-name=example \\
      	no-quorum-policy=freeze
      rsc_defaults rsc-options: \\
      	resource-stickiness=100
      op_defaults op-options: timeout=30s
      """;

  private static final String XML =
      """
      <cib><configuration>
       <crm_config><cluster_property_set id="cib-bootstrap-options">
        <nvpair id="n" name="cluster-name" value="example"/>
        <nvpair id="q" name="no-quorum-policy" value="freeze"/>
       </cluster_property_set></crm_config>
       <nodes>
        <node id="1" uname="alice">
         <instance_attributes id="nodes-1">
          <nvpair id="r" name="rack" value="a"/><nvpair id="s" name="standby" value="off"/>
         </instance_attributes>
         <utilization id="u"><nvpair id="c" name="cpu" value="4"/></utilization>
        </node>
        <node id="2" uname="bob"/>
       </nodes>
       <resources>
        <primitive id="power" class="stonith" type="fence_ipmilan">
         <instance_attributes id="pi">
          <nvpair id="pi1" name="ip" value="10.0.9.1"/>
          <nvpair id="pi2" name="pcmk_host_list" value="alice bob"/>
         </instance_attributes>
        </primitive>
        <template id="server" class="systemd" type="nginx">
         <operations><op id="sm" name="monitor" interval="10s"/></operations>
        </template>
        <group id="site">
         <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="fi">
           <nvpair id="fi1" name="device" value="/dev/drbd0"/>
           <nvpair id="fi2" name="directory" value="/srv/my data"/>
           <nvpair id="fi3" name="fstype" value="ext4"/>
          </instance_attributes>
          <meta_attributes id="fm"><nvpair id="fm1" name="migration-threshold" value="3"/></meta_attributes>
          <operations>
           <op id="fo" name="monitor" interval="20s" timeout="40s">
            <instance_attributes id="fo1"><nvpair id="l" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes>
           </op>
           <op id="fs" name="start" interval="0s" timeout="60s"/>
          </operations>
         </primitive>
         <primitive id="web" template="server"/>
        </group>
        <clone id="copies">
         <meta_attributes id="cm"><nvpair id="cm1" name="interleave" value="true"/></meta_attributes>
         <primitive id="other" template="server">
          <meta_attributes id="om"><nvpair id="om1" name="target-role" value="Stopped"/></meta_attributes>
         </primitive>
        </clone>
        <master id="data">
         <meta_attributes id="dm">
          <nvpair id="dm1" name="promoted-max" value="1"/><nvpair id="dm2" name="notify" value="true"/>
         </meta_attributes>
         <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="di"><nvpair id="di1" name="drbd_resource" value="r0"/></instance_attributes>
          <operations>
           <op id="d1" name="monitor" interval="29s" role="Promoted"/>
           <op id="d2" name="monitor" interval="31s" role="Unpromoted"/>
          </operations>
         </primitive>
        </master>
       </resources>
       <constraints>
        <rsc_location id="likes" rsc="site" score="100" node="alice"/>
        <rsc_location id="rules" rsc="site">
         <rule id="r1" role="Promoted" score="-INFINITY" boolean-op="or">
          <expression id="e1" attribute="connectivity" operation="not_defined"/>
          <expression id="e2" attribute="connectivity" operation="lt" type="number" value="2"/>
         </rule>
         <rule id="r2" score="50">
          <date_expression id="e3" operation="date_spec"><date_spec id="e4" hours="9-17" weekdays="1-5"/></date_expression>
         </rule>
        </rsc_location>
        <rsc_location id="both" score="-INFINITY" node="bob">
         <resource_set id="b"><resource_ref id="web"/><resource_ref id="copies"/></resource_set>
        </rsc_location>
        <rsc_colocation id="with" score="INFINITY" rsc="site" with-rsc="data" with-rsc-role="Promoted"/>
        <rsc_colocation id="sets" score="10">
         <resource_set id="s1" sequential="false"><resource_ref id="files"/><resource_ref id="web"/></resource_set>
         <resource_set id="s2"><resource_ref id="copies"/></resource_set>
        </rsc_colocation>
        <rsc_order id="after" kind="Mandatory" first="data" first-action="promote" then="site" then-action="start" symmetrical="false"/>
        <rsc_order id="optional" kind="Optional" first="copies" then="site"/>
        <rsc_ticket id="here" ticket="berlin" rsc="site" loss-policy="stop"/>
       </constraints>
       <rsc_defaults><meta_attributes id="rsc-options"><nvpair id="x1" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>
       <op_defaults><meta_attributes id="op-options"><nvpair id="x2" name="timeout" value="30s"/></meta_attributes></op_defaults>
       <fencing-topology>
        <fencing-level id="l1" target="alice" index="1" devices="power"/>
        <fencing-level id="l2" target="bob" index="1" devices="power"/>
       </fencing-topology>
       <tags><tag id="all"><obj_ref id="site"/><obj_ref id="copies"/></tag></tags>
      </configuration></cib>
      """;

  @Test
  void bothSpellingsAreOneConfiguration() {
    assertThat(imported(CRM)).isEqualTo(imported(XML)).contains("/srv/my data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "\"^\\s*ok\\x20\"; ^\\s*ok\\x20; false",
        "\"a\\\"b\"; a\"b; false",
        "'a\\b'; a\\b; false",
        "\"\\\\host\\share\"; \\\\host\\share; true",
        "a\\sb; asb; true",
        "one\\|  other=1; one; false",
        "\"one \\|  two\"; one two; false"
      })
  void backslashesAreReadAsCrmShellPrintsThem(String written, String value, boolean noted) {
    Imported imported = read("primitive a Dummy params p=" + written.replace('|', '\n'));

    assertThat(Cib.values(imported.definitions().primitives().getFirst().parameters()))
        .containsEntry("p", value);
    assertThat(imported.notes().toString().contains("backslash")).isEqualTo(noted);
  }

  @Test
  void xmlCommandsAreRead() {
    String text =
        CRM.replace(
                "group site files web",
                """
                xml <group id="site"> \\
                  <primitive id="web" template="server"/> \\
                </group>
                """)
            .replace(
                "op_defaults op-options: timeout=30s",
                "xml <meta_attributes id=\"op-options\">"
                    + "<nvpair id=\"t\" name=\"timeout\" value=\"30s\"/></meta_attributes>");

    assertThat(imported(text)).isEqualTo(imported(CRM.replace("site files web", "site web")));
  }

  @Test
  void linesMayEndAsWindowsHasThemOrLieApart() {
    assertThat(imported("\uFEFF" + CRM.replace("\n", "\r\n"))).isEqualTo(imported(XML));
    assertThat(imported(CRM.replace("\n", "\n\n"))).isEqualTo(imported(XML));
  }

  @Test
  void defaultsAreThoseOfThePacemakerThatLed() {
    String two = CRM + "property more: dc-version=\"2.1.7+2024-1\"\n";

    assertThat(imported(two)).contains("concurrent-fencing: false");
    assertThat(imported(two.replace("2.1.7", "3.0.1"))).doesNotContain("concurrent-fencing");
  }

  @ParameterizedTest
  @CsvSource({
    "primitive a Dummy params x='1, f:2:26: the quote is not closed in this line",
    "'primitive web Dummy\nclone web other', 'f:3:1: web appears twice, first on line 2; remove'",
    "'node bob\nnode 2: bob', 'f:3:1: bob appears twice, first on line 2'",
    "'tag l a\nlocation l a 1: b', 'f:3:1: l appears twice, first on line 2'",
    "primitive a Dummy op start timeout=1 timeout=2, f:2:38: 'timeout' is set twice",
    "group g nobody, f:2:9: there is no resource 'nobody'",
    "location l a 100:, 'f:2:14: the command ends here, where a node is expected'",
    "primitive a Dummy nonsense, 'f:2:19: ''nonsense'', where the end of primitive is expected'",
    "monitor a 10s, f:2:1: 'monitor' is not a supported crm configure command"
  })
  void mistakesAreShownInTheirPlace(String line, String message) {
    assertThatThrownBy(() -> imported("property a=b\n" + line + "\n"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  /** Since Pacemaker 2.1.8, a rule for the role Started takes effect. Older versions ignore it. */
  @ParameterizedTest
  @CsvSource({
    "rule $role=Started 100: #uname eq bob, 2.1.8, true",
    "rule role=Started 100: #uname eq bob, 3.0.1, true",
    "rule role=Unpromoted 100: #uname eq bob, 3.0.1, true",
    "rule role=Promoted 100: #uname eq bob, 3.0.1, false",
    "rule role=Started 100: #uname eq bob, 2.1.5-a3f, false",
    "rule role=Stopped 100: #uname eq bob, 3.0.1, false",
    "role=Stopped 100: bob, 3.0.1, false"
  })
  void locationsForRolesCountAsInPacemakerOrAreTold(String said, String version, boolean counts) {
    Imported imported =
        read(
            "node bob\nprimitive v Dummy\nlocation l v "
                + said
                + "\nproperty dc-version="
                + version);

    assertThat(YamlWriter.write(imported.definitions()).contains("attribute: \"#uname\", is: bob}"))
        .isEqualTo(counts);
    assertThat(YamlWriter.write(imported.definitions())).doesNotContain("1970");
    assertThat(imported.notes().stream().anyMatch(note -> note.text().contains("constraint l: ")))
        .isNotEqualTo(counts);
  }

  private static String imported(String text) {
    return YamlWriter.write(read(text).definitions());
  }

  private static Imported read(String text) {
    CibDocument document = CibDocument.read("f", text.getBytes(UTF_8), () -> ZoneOffset.UTC);
    return PacemakerImport.of(document, Optional.empty(), Instant.EPOCH);
  }
}
