package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.job.BackupMessages.BackupList;
import ha.cli.ExitCode;
import ha.e2e.Requires.HostFeature;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.json.Json;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real daemons back up their own files with real restic, on request and on a schedule. */
@NeedsPackages
class ScheduledBackupTest {
  private static final String PASSWORD = "canary-backup-9fQ2";

  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  @Requires(HostFeature.RESTIC)
  void oneCommandSetsUpBackupsOfBothNodes(TestCluster cluster) throws IOException {
    Path repository = cluster.site().root().resolve("repository");
    String setup = "setup " + repository + " --local-disk --password-file - --schedule never";
    assertThat(hactl(cluster, "alice", ExitCode.REFUSED, setup)).contains("--password-saved");
    assertThat(hactl(cluster, "alice", ExitCode.USAGE, setup + " --password-saved --keep daily=x"))
        .contains("keep-daily");
    assertThat(repository).doesNotExist();

    assertThat(hactl(cluster, "alice", ExitCode.OK, setup + " --password-saved"))
        .contains("was created", "alice and bob");
    assertThat(hactl(cluster, "bob", ExitCode.OK, "run"))
        .contains("of the cluster files of alice is complete", "of bob is complete");
    List<StoredBackup> first = list(cluster);
    assertThat(first).extracting(backup -> backup.subject().name()).containsExactly("alice", "bob");
    assertThat(hactl(cluster, "alice", ExitCode.OK, "show " + first.getFirst().shortId()))
        .contains("restic dump", "alice.zip");

    // Fires once. The leader makes up for a time that has passed since the last backup.
    String once =
        DateTimeFormatter.ofPattern("s m H d M ? yyyy", Locale.ROOT)
            .format(first.getLast().at().plusSeconds(1).atZone(ZoneId.systemDefault()));
    Tool.Result scheduled =
        cluster.hactl(
            "bob",
            "vm",
            "backup",
            "setup",
            "--schedule",
            once,
            "--keep",
            "last=1,daily=0,weekly=0,monthly=0");
    assertThat(scheduled.exitCode()).as(scheduled.said()).isEqualTo(ExitCode.OK);
    TestCluster.await(
        "new backups have replaced the first ones",
        () -> {
          List<Job> jobs = cluster.request("alice", Endpoints.JOBS, new Queries.All()).jobs();
          return jobs.stream().filter(job -> BackupDetail.stored(job).isPresent()).count() == 4
              && jobs.getLast().plan().kind() == JobKind.PRUNE_BACKUPS
              && jobs.getLast().state() == JobState.DONE;
        });
    assertThat(list(cluster)).hasSize(2).doesNotContainAnyElementsOf(first);

    try (Stream<Path> files = Files.walk(cluster.site().root())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.endsWith("password")) {
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(PASSWORD))
              .as(file.toString())
              .isFalse();
        }
      }
    }
  }

  private static List<StoredBackup> list(TestCluster cluster) {
    return Json.read(hactl(cluster, "bob", ExitCode.OK, "list -o json"), BackupList.class)
        .backups();
  }

  private static String hactl(TestCluster cluster, String node, int exitCode, String words) {
    Tool.Result result =
        cluster.hactlTyping(
            words.contains("--password-file") ? PASSWORD : "",
            node,
            ("vm backup " + words).split(" "));
    assertThat(result.exitCode()).as(result.said()).isEqualTo(exitCode);
    assertThat(result.said()).doesNotContain(PASSWORD);
    return result.said();
  }
}
