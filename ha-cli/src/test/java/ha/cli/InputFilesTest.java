package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input files that are compressed, come from a pipe, or belong to another command. */
class InputFilesTest {
  private static final String CIB =
      """
      <cib have-quorum="1"><configuration>
       <crm_config/>
       <nodes><node id="1" uname="alice"/></nodes>
       <resources><primitive id="web" class="systemd" type="nginx"/></resources>
       <constraints/>
      </configuration><status/></cib>
      """;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"gzip, gz", "bzip2, bz2", "xz, xz", "zstd, zst"})
  void packedOnesAreUnpacked(String program, String ending) throws Exception {
    String packed = packed(program, ending);

    assertThat(run("import", "pacemaker", packed).out()).contains("web: {agent: systemd:nginx");
    assertThat(run("simulate", "--cib", packed).out()).startsWith("pe-input-5  as of");
  }

  private String packed(String program, String ending) throws Exception {
    Path file = Files.writeString(directory.resolve("pe-input-5"), CIB);
    Process packing =
        new ProcessBuilder("env", program, "-k", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    Needs.that(packing.waitFor() == 0, "needs " + program);
    return file + "." + ending;
  }

  @Test
  void decompressionErrorIsExplained() throws Exception {
    String packed = packed("bzip2", "bz2");
    Path half = directory.resolve("half.bz2");
    Files.write(half, Arrays.copyOf(Files.readAllBytes(Path.of(packed)), 80));

    assertThat(run("import", "pacemaker", half.toString()).err())
        .contains("is compressed with bzip2 and is damaged");
    Run without =
        new Run.How(directory)
            .width(200)
            .env("PATH", "/nowhere")
            .hactl("import", "pacemaker", packed);
    assertThat(without.err()).contains("is not installed on this host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"import pacemaker -", "simulate --cib -"})
  void theInputIsAFileToo(String command) {
    Run run = new Run.How(directory).typing(CIB).hactl(command.split(" "));

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("web");
  }

  @ParameterizedTest
  @CsvSource({"alice 10.0.0.80 web, web", "vrrp_instance a {|virtual_ipaddress {|1.2.3.4|}|}, 1.2"})
  void filesMayComeFromWindows(String text, String found) {
    String saved = "\uFEFF" + text.replace("|", "\r\n") + "\r\n";
    Run run = new Run.How(directory).typing(saved).hactl("import", "-");

    assertThat(run.out()).contains(found).doesNotContain("\r", "\uFEFF");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<?xml version='1.0'?>\\n<cib>        | hactl import pacemaker -",
        "<!-- a > b -->\\n<cib>              | hactl import pacemaker -",
        "<pacemaker-result>\\n<cib>          | cibadmin --query > cib.xml",
        "primitive a Dummy                    | hactl import pacemaker -",
        "Location Constraints:                | pcs cluster cib cib.xml",
        "  * Current DC: alice                 | cibadmin --query > cib.xml",
        "Cluster Name: x\\nCorosync Nodes:    | pcs cluster cib cib.xml",
        "{\\n  \"primitives\": [              | pcs cluster cib cib.xml",
        "totem {                              | hactl import pacemaker cib.xml --corosync -",
        "alice 10.0.0.80 httpd                | hactl import heartbeat -",
        "a drbddisk Filesystem::/dev/x::/srv  | hactl import heartbeat -",
        "a.b IPaddr::10.0.0.80/24/eth0        | hactl import heartbeat -",
        "logfacility local0\\nkeepalive 2     | hactl import heartbeat haresources --ha-cf -",
        "include conf.d/*.conf                | hactl import keepalived -",
        "resource web {\\n device /dev/drbd0; | hactl agents show drbd",
        "include \"drbd.d/*.res\";            | hactl agents show drbd",
        "[[promoter]]                         | drbd-reactor",
        "memory = 512\\ndisk = ['phy:/dev/x'] | hactl agents show xen",
        "vm: 100\\n state started             | Proxmox",
        "vrrp_instance VI_1 {                 | hactl import keepalived -"
      })
  void fileForAnotherCommandNamesThatCommand(String text, String command) {
    Run run = new Run.How(directory).typing(text.replace("\\n", "\n")).hactl("check", "-");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("error: this is ", command);
  }

  @Test
  void anArchiveHoldsTheConfiguration() throws Exception {
    Files.writeString(directory.resolve("cib.xml"), CIB);
    Path archive = directory.resolve("report.tar.gz");
    List<String> command =
        List.of("tar", "-C", directory.toString(), "-czf", archive.toString(), "cib.xml");
    Needs.that(new ProcessBuilder(command).start().waitFor() == 0, "needs tar");

    assertThat(run("import", "pacemaker", archive.toString()).err())
        .contains("this is an archive", "tar -xf " + archive);
  }

  @Test
  void definitionsAreNotImported() throws IOException {
    Path file = Files.writeString(directory.resolve("ha.yaml"), "cluster: {name: x}\n");

    assertThat(run("import", "pacemaker", file.toString()).err())
        .contains("this is already a cluster configuration file", "hactl check " + file);
  }

  private Run run(String... arguments) {
    return new Run.How(directory.resolve("no.sock")).hactl(arguments);
  }
}
