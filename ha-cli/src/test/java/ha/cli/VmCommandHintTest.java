package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VmCommandHintTest extends CommandTest {
  @BeforeEach
  void webIsAVm() {
    var vm =
        new ResourceStatus.VmStatus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    ClusterStatus s = Samples.healthy();
    List<ResourceStatus> web = List.of(Samples.webOnBob(Optional.of(vm)));
    clusterIs(Samples.cluster(s.quorum(), s.leader(), s.nodes(), web, List.of(), List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "console web, hactl vm console web",
    "apply web, hactl vm apply web",
    "apply --yes web, hactl vm apply web",
    "apply shop.ova, hactl vm import shop.ova",
    "import web, hactl vm import FILE.ova",
    "import shop.OVF, hactl vm import shop.OVF",
    "import shop.ova --bridge br0, hactl vm import shop.ova",
    "import --bridge br0 shop.ova, hactl vm import shop.ova"
  })
  void namesTheCommandUnderVm(String line, String command) {
    Run run = run().hactl(line.split(" ", -1));

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains(command);
  }

  @Test
  void anOvaIsNotTakenForAPacemakerArchive() throws IOException {
    Path ova = Files.writeString(directory().resolve("shop.ova"), "\0".repeat(257) + "ustar");

    assertThat(run().hactl("import", ova.toString()).err())
        .contains("hactl vm import")
        .doesNotContain("cib.xml");
  }

  @Test
  void anOvaIsRefusedBeforeItIsRead() throws IOException {
    Path ova = Files.writeString(directory().resolve("shop.ova"), "cluster: {name: a}\n");

    assertThat(run().hactl("apply", ova.toString()).err()).contains("hactl vm import");
  }

  @ParameterizedTest
  @ValueSource(strings = {"console db", "apply missing.yaml", "import missing.xml", "check web"})
  void otherArgumentsKeepTheirError(String line) {
    Run run = run().hactl(line.split(" ", -1));

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).doesNotContain("hactl vm");
  }
}
