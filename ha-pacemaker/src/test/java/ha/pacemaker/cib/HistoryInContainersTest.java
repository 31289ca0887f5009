package ha.pacemaker.cib;

import static org.assertj.core.api.Assertions.assertThat;

import ha.policy.facts.DecisionFacts;
import ha.policy.facts.DefinedResources;
import ha.policy.facts.HistoryReader;
import ha.policy.facts.NodeStateReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the mapping from each container's history to an instance of the bundle's primitive. */
class HistoryInContainersTest {
  private static final String STARTED =
      "<lrm_rsc_op id=\"s\" operation=\"start\" call-id=\"1\" rc-code=\"0\" op-status=\"0\""
          + " transition-key=\"1:1:0:x\"/>";

  /** There were two containers, and the one that is left over is read first. */
  private static final String CIB =
      """
      <cib have-quorum="1">
       <configuration>
        <crm_config>
         <cluster_property_set id="o">
          <nvpair id="o1" name="stonith-enabled" value="false"/>
         </cluster_property_set>
        </crm_config>
        <nodes><node id="n1" uname="n1"/></nodes>
        <resources>
         <bundle id="b">
          <podman image="web" replicas="1"/>
          <network ip-range-start="10.0.0.1"/>
          <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
         </bundle>
        </resources>
       </configuration>
       <status>
        <node_state id="b-1" uname="b-1" remote_node="true"><lrm id="b-1"><lrm_resources>
         <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
          STARTED
         </lrm_resource>
        </lrm_resources></lrm></node_state>
        <node_state id="b-0" uname="b-0" remote_node="true"><lrm id="b-0"><lrm_resources>
         <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
          STARTED
         </lrm_resource>
        </lrm_resources></lrm></node_state>
        <node_state id="n1" uname="n1" in_ccm="true" crmd="online" join="member"
          expected="member"><lrm id="n1"><lrm_resources>
         <lrm_resource id="b-podman-0" class="ocf" provider="heartbeat" type="podman">
          STARTED
         </lrm_resource>
         <lrm_resource id="b-podman-1" class="ocf" provider="heartbeat" type="podman">
          STARTED
         </lrm_resource>
         <lrm_resource id="b-0" class="ocf" provider="pacemaker" type="remote"
           container="b-podman-0">
          STARTED
         </lrm_resource>
         <lrm_resource id="b-1" class="ocf" provider="pacemaker" type="remote"
           container="b-podman-1">
          STARTED
         </lrm_resource>
        </lrm_resources></lrm></node_state>
       </status>
      </cib>
      """;

  @Test
  void historyInAFormerContainerTakesNoCloneInstance() {
    byte[] text = CIB.replace("STARTED", STARTED).getBytes(StandardCharsets.UTF_8);
    Cib cib = CibReader.read("cib.xml", text);
    DecisionFacts s = new DecisionFacts(cib.definitions(), cib.snapshot(), Instant.EPOCH);
    NodeStateReader.read(s);
    DefinedResources.read(s);

    HistoryReader.read(s);

    assertThat(s.all.stream().filter(r -> r.plainId.value().equals("web")))
        .extracting(r -> r + " on " + r.active)
        .containsExactly("web:0 on [b-0]", "web:1 on [b-1]");
  }
}
