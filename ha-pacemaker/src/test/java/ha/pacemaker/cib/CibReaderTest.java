package ha.pacemaker.cib;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OperationDefinition;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.DefinedResources;
import ha.policy.facts.NodeStateReader;
import ha.policy.facts.Resource;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the precedence of conflicting settings. */
class CibReaderTest {
  @Test
  void duplicateNameIsRefusedWithBothPositions() {
    String cib =
        """
        <cib><configuration><resources>
         <primitive id="web" class="systemd" type="nginx"/>
         <group id="site"><primitive id="web" class="systemd" type="apache2"/></group>
        </resources></configuration></cib>
        """;

    assertThatThrownBy(() -> CibReader.read("f", cib.getBytes(UTF_8)))
        .hasMessageStartingWith("f:3:19: web appears twice, first on line 2; ");
  }

  @Test
  void lastSetOfOperationDefaultsWins() {
    Cib cib =
        read(
            """
            <op_defaults>
             <meta_attributes id="a"><nvpair id="p" name="timeout" value="5s"/></meta_attributes>
             <meta_attributes id="b"><nvpair id="q" name="timeout" value="7s"/></meta_attributes>
            </op_defaults>
            """);

    assertThat(values(cib.definitions().operationDefaults())).containsEntry("timeout", "7s");
  }

  @Test
  void firstSetOfAnOperationWins() {
    Cib cib =
        read(
            """
            <resources>
             <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
              <operations>
               <op id="m" name="monitor" interval="10s">
                <meta_attributes id="a"><nvpair id="p" name="timeout" value="5s"/></meta_attributes>
                <meta_attributes id="b"><nvpair id="q" name="timeout" value="7s"/></meta_attributes>
               </op>
              </operations>
             </primitive>
            </resources>
            """);

    assertThat(values(operations(cib).getFirst().options())).containsEntry("timeout", "5s");
  }

  @Test
  void theFirstOptionsOfAClusterCountBeforeAllOthers() {
    Cib cib =
        read(
            """
            <crm_config>
             <cluster_property_set id="cib-bootstrap-options">
              <nvpair id="a1" name="no-quorum-policy" value="freeze"/>
             </cluster_property_set>
             <cluster_property_set id="more" score="INFINITY">
              <nvpair id="b1" name="no-quorum-policy" value="ignore"/>
             </cluster_property_set>
            </crm_config>
            """);

    assertThat(values(cib.definitions().clusterOptions()))
        .containsEntry("no-quorum-policy", "freeze");
  }

  /** Pacemaker searches all sets for the current name before it tries the legacy name. */
  @Test
  void theFormerNameOfAnOptionCountsWhereThePresentOneIsMissing() {
    Cib cib =
        read(
            """
            <crm_config>
             <cluster_property_set id="cib-bootstrap-options">
              <nvpair id="a1" name="stonith-enabled" value="false"/>
              <nvpair id="a2" name="stonith-timeout" value="90s"/>
              <nvpair id="a3" name="stop-orphan-resources" value="false"/>
             </cluster_property_set>
             <cluster_property_set id="more" score="-5">
              <nvpair id="b1" name="fencing-enabled" value="true"/>
              <nvpair id="b2" name="cancel-removed-actions" value="false"/>
             </cluster_property_set>
            </crm_config>
            """);

    assertThat(values(cib.definitions().clusterOptions()))
        .containsEntry("fencing", "true")
        .containsEntry("fence-timeout", "90s")
        .containsEntry("stop-orphan-resources", "false")
        .containsEntry("stop-orphan-operations", "false");
  }

  @Test
  void pacemaker3HasOtherDefaults() {
    String clone =
        """
        <cib crm_feature_set="%s"><configuration><resources><clone id="c">
         <meta_attributes id="m"><nvpair id="n" name="clone-node-max" value="2"/></meta_attributes>
         <primitive id="p" class="ocf" provider="pacemaker" type="Dummy"/>
        </clone></resources></configuration></cib>
        """;
    Definitions two = document(clone.formatted("3.19.6"), ZoneOffset.UTC).definitions();
    Definitions three = document(clone.formatted("3.20.0"), ZoneOffset.UTC).definitions();

    assertThat(values(two.clusterOptions())).containsEntry("concurrent-fencing", "false");
    assertThat(values(three.clusterOptions())).doesNotContainKey("concurrent-fencing");
    assertThat(values(options(two))).doesNotContainKey("globally-unique");
    assertThat(values(options(three))).containsEntry("globally-unique", "true");
  }

  private static List<AttributeSet> options(Definitions definitions) {
    return definitions.resources().values().iterator().next().options();
  }

  @Test
  void allOperationsOfATemplateAreTakenThatTheResourceDoesNotHave() {
    Cib cib =
        read(
            """
            <resources>
             <template id="t" class="ocf" provider="pacemaker" type="Stateful">
              <operations>
               <op id="often" name="monitor" interval="10s"/>
               <op id="seldom" name="monitor" interval="60s"/>
              </operations>
             </template>
             <primitive id="web" template="t">
              <operations><op id="start" name="start" interval="0" timeout="60s"/></operations>
             </primitive>
            </resources>
            """);

    assertThat(operations(cib))
        .extracting(OperationDefinition::id)
        .containsExactly("start", "often", "seldom");
  }

  @Test
  void theUnpromotedRoleIsTheSameAsNone() {
    Cib cib =
        read(
            """
            <resources>
             <template id="t" class="ocf" provider="pacemaker" type="Stateful">
              <operations>
               <op id="old" name="monitor" interval="10s" role="Slave"/>
               <op id="new" name="monitor" interval="11s" role="Unpromoted"/>
               <op id="promoted" name="monitor" interval="12s" role="Promoted"/>
              </operations>
             </template>
             <primitive id="web" template="t">
              <operations><op id="own" name="monitor" interval="30s"/></operations>
             </primitive>
            </resources>
            """);

    assertThat(operations(cib))
        .extracting(OperationDefinition::id)
        .containsExactly("own", "promoted");
  }

  @Test
  void defaultsForAnAgentHoldInGroupsAndClonesThatSayNothingElse() {
    Cib cib =
        read(
            """
            <resources>
             <group id="g"><primitive id="a" class="ocf" provider="heartbeat" type="nginx"/></group>
             <group id="h">
              <meta_attributes id="m">
               <nvpair id="m1" name="resource-stickiness" value="50"/>
              </meta_attributes>
              <primitive id="b" class="ocf" provider="heartbeat" type="nginx"/>
             </group>
             <clone id="c"><primitive id="d" class="ocf" provider="heartbeat" type="nginx"/></clone>
             <group id="i"><primitive id="e" class="ocf" provider="heartbeat" type="mysql"/></group>
            </resources>
            <rsc_defaults>
             <meta_attributes id="all">
              <nvpair id="all1" name="resource-stickiness" value="10"/>
             </meta_attributes>
             <meta_attributes id="some">
              <rule id="r" score="INFINITY">
               <rsc_expression id="x" class="ocf" provider="heartbeat" type="nginx"/>
              </rule>
              <nvpair id="some1" name="resource-stickiness" value="200"/>
             </meta_attributes>
            </rsc_defaults>
            """);
    DecisionFacts s = new DecisionFacts(cib.definitions(), cib.snapshot(), Instant.EPOCH);
    NodeStateReader.read(s);
    DefinedResources.read(s);

    assertThat(s.all.stream().filter(Resource::isPrimitive).map(r -> r + " " + r.stickiness))
        .containsExactly("a 200", "b 50", "d:0 200", "e 10");
  }

  /** Measured with crm_simulate 2.1.5 and TZ=Europe/Berlin. */
  @Test
  void datesOfRulesAreInTheZoneOfTheNodesUnlessTheyNameAnother() {
    Cib cib =
        read(
            """
            <resources><primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/></resources>
            <constraints><rsc_location id="l" rsc="a"><rule id="r" score="1">
             <date_expression id="d1" operation="date_spec"><date_spec id="s" hours="9-17"/>
             </date_expression>
             <date_expression id="d2" operation="gt" start="2026-12-21 17:29:00"/>
             <date_expression id="d3" operation="lt" end="2026-12-21 17:29:00Z"/>
            </rule></rsc_location></constraints>
            """,
            ZoneId.of("Europe/Berlin"));

    assertThat(cib.definitions().constraints().toString())
        .contains("DateSpec[fields={hours=9-17}, zone=Optional[Europe/Berlin]]")
        .contains("start=Optional[2026-12-21T16:29:00.001Z]")
        .contains("end=Optional[2026-12-21T17:29:00Z]");
  }

  private static Cib read(String configuration) {
    return read(configuration, ZoneOffset.UTC);
  }

  private static Cib read(String configuration, ZoneId zone) {
    return document("<cib><configuration>" + configuration + "</configuration></cib>", zone);
  }

  private static Cib document(String cib, ZoneId zone) {
    return CibReader.read("cib.xml", cib.getBytes(StandardCharsets.UTF_8), () -> zone);
  }

  private static List<OperationDefinition> operations(Cib cib) {
    return cib.definitions().primitives().getFirst().operations();
  }

  private static Map<String, String> values(List<AttributeSet> sets) {
    return AttributeSets.values(sets, RuleContext.at(Instant.EPOCH));
  }
}
