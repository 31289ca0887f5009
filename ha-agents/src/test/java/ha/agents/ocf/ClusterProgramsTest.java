package ha.agents.ocf;

import static ha.agents.ocf.ClusterDouble.ALICE;
import static ha.agents.ocf.ClusterDouble.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.snapshot.Standing;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how scripts read and change the state of other nodes. */
class ClusterProgramsTest {
  @TempDir Path directory;
  private final Calls calls = new Calls("ocf:test:It", "db:0");
  private final ClusterDouble cluster = new ClusterDouble();

  @BeforeEach
  void twoNodes() {
    cluster.nodes.put(new NodeName("carol"), Standing.LOST);
    cluster.runs("db", ALICE, true);
    cluster.runs("db", BOB, false);
    calls.reportingTo(cluster.of(ALICE));
  }

  private String run(String body) throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    ScriptTree tree = new ScriptTree(directory);
    tree.write("It", "{ " + body + "; } > " + out + " 2>&1");
    AgentResult result =
        tree.agents(cluster)
            .find(AgentRef.parse("ocf:test:It"))
            .orElseThrow()
            .perform(calls.of(Operation.MONITOR));
    assertThat(result).as(Files.readString(out)).isEqualTo(AgentResult.OK);
    return Files.readString(out);
  }

  @Test
  void readsAttributesOfOtherNodes() throws Exception {
    cluster.attributes.put(
        BOB, new TreeMap<>(Map.of("x", "a b $(c)", "xy", "2", "promotion-db", "5")));
    assertThat(run("crm_attribute -N bob -n x -G -q; attrd_updater -p -N bob -n xy -Q"))
        .isEqualTo("a b $(c)\nname=\"xy\" host=\"bob\" value=\"2\"\n");
    assertThat(
            run(
                "crm_attribute -N bob -n none -G -q; echo $?; crm_attribute -N bob -n z -G -q -d"
                    + " 7"))
        .endsWith("105\n7\n");
    assertThat(run("crm_attribute -l reboot -N bob -n master-db -G -q")).isEqualTo("5\n");
  }

  @Test
  void changesAttributesOfOtherNodesSynchronously() throws Exception {
    assertThat(
            run(
                "crm_attribute -l forever -N bob -n data-status -v 'STREAMING|SYNC';"
                    + " crm_attribute -l forever -N bob -n data-status -G -q;"
                    + " crm_attribute -l reboot -N bob -n status -v HS:sync;"
                    + " crm_master -N bob -l reboot -v 50;"
                    + " crm_attribute -l reboot -N bob -n master-db -v 100;"
                    + " crm_attribute -l reboot -N bob -n status -D; echo $?"))
        .isEqualTo("STREAMING|SYNC\n0\n");
    assertThat(cluster.orders)
        .containsExactly(
            "bob data-status STREAMING|SYNC lasting",
            "bob status HS:sync",
            "bob promotion-db 50",
            "bob promotion-db 100",
            "bob status -");
  }

  @Test
  void permanentLocalAttributeIsSetThroughTheCluster() throws Exception {
    assertThat(run("crm_attribute -l forever -N alice -n data-status -v LATEST; echo $?"))
        .isEqualTo("0\n");
    assertThat(cluster.orders).containsExactly("alice data-status LATEST lasting");
  }

  @Test
  void restoresAnAttributeChangedByAnotherNode() throws Exception {
    run("attrd_updater -n status -U HS:alone");
    cluster.order(ALICE, "status", Optional.of("HS:sync"), false);
    assertThat(run("crm_attribute -l reboot -N alice -n status -G -q")).isEqualTo("HS:sync\n");
    run("crm_attribute -l reboot -N alice -n status -G -q; attrd_updater -n status -U HS:alone");
    assertThat(cluster.orders).contains("alice status HS:alone");
  }

  @Test
  void clusterCallsFailWithoutALeaderOrACommit() throws Exception {
    cluster.led = false;
    assertThat(
            run(
                "crm_attribute -N bob -n x -v 1; echo $?; crm_attribute -N bob -n x -G; echo $?;"
                    + " crm_mon -1 --output-as=xml; echo $?; attrd_updater -n own -U 3;"
                    + " attrd_updater -n own -Q"))
        .contains("102\n", "knows no leader")
        .doesNotContain("\n0\n")
        .endsWith("name=\"own\" host=\"alice\" value=\"3\"\n");
    cluster.led = true;
    cluster.takes = false;
    assertThat(run("crm_attribute -l forever -N bob -n x -v 1; echo $?"))
        .contains("has not taken x of bob in time", "102\n");
  }

  @Test
  void reportsNodesAndQuorum() throws Exception {
    assertThat(run("crm_node -n; crm_node -l; crm_node -p; crm_node -q; crm_node -i"))
        .isEqualTo("alice\n1 alice member\n2 bob member\n3 carol lost\nalice bob \n1\n1\n");
  }

  @Test
  void reportsResourceLocations() throws Exception {
    String xml = run("crm_mon -1 --output-as=xml");
    assertThat(xml)
        .containsPattern("<node name=\"bob\" .* online=\"true\"")
        .containsPattern("<node name=\"carol\" .* online=\"false\".* unclean=\"true\"")
        .containsPattern("<resource id=\"db\" .* role=\"Promoted\".*<node name=\"alice\"")
        .containsPattern(
            "resource.*id=\"db\".*role=\"Promoted\".*active=\"true\".*orphaned=\"false\""
                + ".*failed=\"false\"");
    assertThat(run("crm_resource -W -r db")).contains("is running on: alice Promoted\n");
    assertThat(run("crm_resource -Q -W -r db")).isEqualTo("alice\nbob\n");
  }

  /** galera uses these before it bootstraps a database, and pgsql to get its node name. */
  @Test
  @NeedsPackages
  void ocfShellFunctionsFindTheHelperPrograms() throws Exception {
    String functions = "/usr/lib/ocf/lib/heartbeat/ocf-shellfuncs";
    Needs.file(functions, "resource-agents");
    assertThat(
            run(
                "OCF_ROOT=/usr/lib/ocf; SHELL=/bin/bash; . "
                    + functions
                    + "; ocf_local_nodename; crm_mon_no_validation -1 --output-as=xml"))
        .startsWith("alice\n<?xml")
        .containsPattern("<resource id=\"db\" .* role=\"Promoted\".*<node name=\"alice\"");
  }

  @Test
  void scriptsCanSetUtilizationAndBans() throws Exception {
    assertThat(
            run(
                "crm_resource -Q -r db:0 -z -g cpu; echo $?; crm_resource -r db:0 -z -p cpu -v 4;"
                    + " crm_resource -Q -r db:0 -z -g cpu"))
        .endsWith("105\n4\n");
    run("crm_resource -B -r db:0 -N alice -Q");
    assertThat(cluster.picture().orElseThrow().attribute(ALICE, "promotion-db"))
        .contains("-INFINITY");
  }

  @Test
  void cibadminReturnsNodeAttributesAsXml() throws Exception {
    cluster.attributes.put(BOB, new TreeMap<>(Map.of("cookie", "rabbit@bob")));
    assertThat(run("cibadmin -Q --xpath \"//node_state[@crmd='online']//nvpair[@name='cookie']\""))
        .isEqualTo("<nvpair id=\"status-2-cookie\" name=\"cookie\" value=\"rabbit@bob\"/>\n");
  }

  /** The promoted instance of mysql or redis stores the replication source in such a property. */
  @Test
  void propertiesOfTheResourceAreSharedByAllNodes() throws Exception {
    String property = "crm_attribute --type crm_config --name db_REPL_INFO -s db_replication ";
    assertThat(run(property + "--query -q; echo $?")).endsWith("105\n");
    cluster.order(BOB, "property-db_REPL_INFO", Optional.of("bob"), true);
    assertThat(run(property + "--query -q")).isEqualTo("bob\n");

    assertThat(run(property + "-v 'alice|bin.000003|154' -q; " + property + "--query -q"))
        .isEqualTo("alice|bin.000003|154\n");
    assertThat(cluster.orders.subList(1, 3))
        .containsExactly(
            "bob property-db_REPL_INFO - lasting",
            "alice property-db_REPL_INFO alice|bin.000003|154 lasting");

    assertThat(run(property + "-D; " + property + "--query -q; echo $?")).endsWith("105\n");
  }

  @Test
  void scriptsCannotChangeClusterOptions() throws Exception {
    assertThat(
            run(
                "crm_attribute --type crm_config --name stonith-enabled --query --quiet"
                    + " --default=true; crm_attribute --type crm_config -n maintenance-mode -v"
                    + " true; echo $?"))
        .startsWith("true\n")
        .endsWith("105\n");
  }

  /** As in Pacemaker, where an attribute without a node is a cluster property. */
  @Test
  void attributeWithoutANodeIsClusterWide() throws Exception {
    cluster.attributes.put(ALICE, new TreeMap<>(Map.of("site", "of the node")));
    assertThat(run("crm_attribute -n site -v north; crm_attribute -n site -G -q"))
        .isEqualTo("north\n");
    assertThat(run("crm_attribute -l reboot -n site -G -q; crm_attribute -N alice -n site -G -q"))
        .isEqualTo("of the node\nof the node\n");
  }

  /** Spelled as resource-agents spells them, with and without the equals sign. */
  @Test
  void capacitiesAreSetAndDeletedInAllSpellings() throws Exception {
    assertThat(
            run(
                "crm_resource --resource=db --utilization --set-parameter=cpu --parameter-value=2;"
                    + " crm_resource -Q -r db -z -g cpu;"
                    + " crm_resource --resource=db --utilization --delete-parameter=cpu;"
                    + " crm_resource -Q -r db -z -g cpu; echo $?"))
        .startsWith("2\n")
        .endsWith("105\n");
  }
}
