package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MigrationJobTest {
  private final List<String> changes = new ArrayList<>();
  private int pass = 1;

  private MigrationJob job(int downtimeMillis) throws InterruptedException {
    Calls calls =
        new Calls("libvirt", "web")
            .running((command, _) -> {
              String line = String.join(" ", command.arguments());
              String output = "";
              if (line.contains("dumpxml")) {
                output = downtimeMillis + "\n=end-of-query=8796093022207\n=end-of-query=<domain/>";
              } else if (line.contains("domjobinfo")) {
                output = "memory_iteration: " + pass + "\n";
              } else {
                changes.add(line.substring(line.indexOf("migrate-")));
              }
              return new CommandOutcome.Exited(0, output, Duration.ZERO);
            });
    MigrationJob job =
        new MigrationJob(
            Virsh.local(calls.of(Operation.MIGRATE_TO)),
            "1234",
            new MigrationTunnels(Path.of("/nonexistent"), "bob"));
    assertThat(job.inspect()).isEqualTo("<domain/>");
    return job;
  }

  @Test
  void aBusyGuestGetsTheDefaultDowntimeLimitBack() throws Exception {
    MigrationJob job = job(300);
    assertThat(job.setLimits(Optional.empty()))
        .containsExactly(
            List.of(
                "virsh",
                "--quiet",
                "--connect=qemu:///system",
                "migrate-setmaxdowntime",
                "1234",
                "100"));
    job.state();
    assertThat(changes).isEmpty();
    pass = 4;
    job.state();
    assertThat(changes).containsExactly("migrate-setmaxdowntime 1234 300");
  }

  @Test
  void theDowntimeLimitOfAnAdministratorIsKept() throws Exception {
    MigrationJob job = job(2000);
    pass = 4;
    job.state();
    assertThat(job.setLimits(Optional.empty())).isEmpty();
    assertThat(job.restoreLimits()).noneMatch(words -> words.contains("migrate-setmaxdowntime"));
    assertThat(changes).isEmpty();
  }
}
