package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.YamlReader;
import ha.model.yaml.write.YamlWriter;
import ha.pacemaker.cib.CibDocument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportedAlertsTest {
  private static final String CIB =
      """
      <cib><configuration><crm_config/><nodes><node id="1" uname="alice"/></nodes>
       <resources/><constraints/>
       <alerts>
        <alert id="traps" path="/bin/snmp">
         <select><select_fencing/>
          <select_attributes><attribute id="s" name="pingd"/></select_attributes></select>
         <instance_attributes id="i"><nvpair id="i1" name="trap_version" value="2c"/>
          <nvpair id="i2" name="trap_community" value="hunter2"/></instance_attributes>
         <meta_attributes id="m"><nvpair id="m1" name="timeout" value="15"/></meta_attributes>
         <recipient id="traps-1" value="10.0.0.8"/>
         <recipient id="traps-2" value="10.0.0.9">
          <instance_attributes id="j"><nvpair id="j1" name="trap_version" value="3"/>
          </instance_attributes>
          <meta_attributes id="n"><nvpair id="n1" name="timestamp-format" value="%c"/>
          </meta_attributes>
         </recipient>
        </alert>
        <alert id="log" path="/bin/log"/>
        <alert id="old" path="/bin/old">
         <meta_attributes id="o"><nvpair id="o1" name="enabled" value="no"/></meta_attributes>
        </alert>
       </alerts>
      </configuration></cib>
      """;

  private static final String CRM =
      """
      node 1: alice
      primitive web Dummy
      alert traps "/bin/snmp" attributes trap_version=2c trap_community=hunter2 \\
        select fencing attributes { pingd } \\
        to 10.0.0.8 \\
        to { 10.0.0.9 attributes trap_version=3 meta timestamp-format="%c" } meta timeout=15
      alert log "/bin/log"
      alert old "/bin/old" meta enabled=no
      """;

  @ParameterizedTest
  @ValueSource(strings = {CIB, CRM})
  void eachRecipientBecomesAnAlertThatCanBeReadAgain(String text) {
    CibDocument document =
        CibDocument.read("cib", text.getBytes(StandardCharsets.UTF_8), () -> ZoneOffset.UTC);
    Imported imported = PacemakerImport.of(document, Optional.empty(), Instant.EPOCH);
    String yaml = YamlWriter.write(imported.definitions());

    assertThat(yaml.substring(yaml.indexOf("alerts:")).replaceAll("[\\s{},'\"]+", " ").strip())
        .isEqualTo(
            "alerts: log: agent: /bin/log user: hacluster"
                + " traps-1: agent: /bin/snmp recipient: 10.0.0.8 with:"
                + " trap_community-file: secrets/traps-1-trap_community trap_version: 2c"
                + " user: hacluster kinds: [fencing attribute] attributes: [pingd] timeout: 15s"
                + " traps-2: agent: /bin/snmp recipient: 10.0.0.9 with:"
                + " trap_community-file: secrets/traps-2-trap_community trap_version: 3"
                + " timestamp-format: %c"
                + " user: hacluster kinds: [fencing attribute] attributes: [pingd] timeout: 15s");
    assertThat(
            new YamlReader().lenient().read("ha.yaml", yaml).definitions().orElseThrow().alerts())
        .isEqualTo(imported.definitions().alerts());
    assertThat(imported.notes().toString())
        .contains("alert old: it is not enabled", "the secret trap_community of alert traps-1")
        .doesNotContain("hunter2");
  }
}
