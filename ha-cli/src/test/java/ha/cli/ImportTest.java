package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hactl import}, which needs no daemon. */
class ImportTest {
  private static final String CIB =
      """
      <cib><configuration>
       <crm_config/>
       <nodes><node id="1" uname="alice"/></nodes>
       <resources>
        <primitive id="web" class="systemd" type="nginx"/>
       </resources>
       <constraints/>
       <alerts><alert id="a" path="/bin/true"/></alerts>
       <acls><acl_role id="r"/></acls>
      </configuration></cib>
      """;

  @TempDir private Path directory;

  @Test
  void theFileIsWrittenAndTheReportPrinted() throws IOException {
    Path to = directory.resolve("ha.yaml");

    Run run = run("import", "pacemaker", cib(), "--output", to.toString());

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out())
        .contains("hactl alerts test", "cib.xml:8:10", "Manual steps", "Wrote " + to + ": ");
    assertThat(Files.readString(to)).contains("web: {agent: systemd:nginx");
    assertThat(run("import", "pacemaker", cib(), "--output", to.toString()).code())
        .isEqualTo(ExitCode.REFUSED);
  }

  /** The report includes findings beyond the configuration reader's, such as BMC-only fencing. */
  @Test
  void theReportSaysWhatCheckSays() {
    Path to = directory.resolve("ha.yaml");
    String cib = "../config-examples/pacemaker-cib.xml";

    String report = run("import", "pacemaker", cib, "--output", to.toString()).out();

    String checked = run("check", to.toString()).out();
    String findings =
        checked.substring(0, checked.indexOf("Timeouts suggested by the agents")).strip();
    assertThat(findings).containsIgnoringWhitespaces("hactl fence confirm carol");
    assertThat(report).contains(findings);
  }

  @Test
  void withoutAFileDefinitionsAndReportGoTheirOwnWays() throws IOException {
    Run run = run("import", "pacemaker", cib());

    assertThat(run.out()).contains("web: {agent: systemd:nginx").doesNotContain("Not imported");
    assertThat(run.err()).contains("Not imported");
    assertThat(run("import", "pacemaker", cib(), "--json").err()).startsWith("{");
  }

  @Test
  void mistakesAreToldOf() throws IOException {
    assertThat(run("import", "pacemaker", "nope.xml").err()).contains("no such file");
    assertThat(run("import").err()).contains("pacemaker");
    Path bad = Files.writeString(directory.resolve("bad.xml"), "<cib>");
    assertThat(run("import", "pacemaker", bad.toString()).err()).contains("bad.xml:1:");
    Path conf = Files.writeString(directory.resolve("corosync.conf"), "totem {\n  what\n}\n");
    assertThat(run("import", "pacemaker", cib(), "--corosync", conf.toString()).err())
        .contains("corosync.conf:2:3");
  }

  @Test
  void theFileSaysWhatItIsFrom() throws IOException {
    Path resources = Files.writeString(directory.resolve("haresources"), "alice 10.0.0.80 httpd\n");
    Path nodes = Files.writeString(directory.resolve("ha.cf"), "keepalive 1\nnode alice bob\n");
    String block = "vrrp_instance a {\n virtual_ipaddress {\n 10.0.0.81\n }\n}\n";
    Path keepalived = Files.writeString(directory.resolve("keepalived.conf"), block);

    assertThat(run("import", cib()).out()).contains("web: {agent: systemd:nginx");
    assertThat(run("import", resources.toString(), "--ha-cf", nodes.toString()).out())
        .contains("address: 10.0.0.80", "bob: {links: [bob]}");
    assertThat(run("import", "keepalived", keepalived.toString()).out())
        .contains("address: 10.0.0.81");
    assertThat(run("import", "heartbeat", keepalived.toString()).err())
        .contains("this is a keepalived configuration");
    assertThat(run("import", Path.of("pom.xml").toString()).err())
        .contains("cannot detect the format of this file");
  }

  private String cib() throws IOException {
    return Files.writeString(directory.resolve("cib.xml"), CIB).toString();
  }

  private Run run(String... arguments) {
    return new Run.How(directory.resolve("no.sock")).hactl(arguments);
  }
}
