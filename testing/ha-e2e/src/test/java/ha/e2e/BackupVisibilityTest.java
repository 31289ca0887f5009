package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.cli.ExitCode;
import ha.e2e.Requires.HostFeature;
import ha.model.json.Json;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real daemons with real restic report their backups to a browser, a webhook and {@code hactl}. */
@TakesLong
@NeedsPackages
class BackupVisibilityTest {
  private static final String PASSWORD = "a password for tests";
  private static final String RUN = "vm backup run --cluster-files";

  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  private final List<Alert> alerts = new CopyOnWriteArrayList<>();

  @Test
  @Requires({HostFeature.BROWSER, HostFeature.RESTIC})
  void aFailedBackupIsReportedUntilOneIsComplete(TestCluster cluster) throws IOException {
    Path repository = cluster.site().root().resolve("repository");
    HttpServer webhook = webhook();
    try (Browser browser = new Browser()) {
      cluster.apply(
          "alice",
          "alerts: {team: {webhook: 'http://127.0.0.1:%d', after: 1s}}\n"
              .formatted(webhook.getAddress().getPort()));
      assertThat(hactl(cluster, "status -o json")).doesNotContain("\"backups\"");
      browser.open(ConsolePagesTest.link(cluster, "alice"));
      browser.awaitText(".truth", "Live");
      browser.go("vms");
      browser.awaitText("main", "No backups are set up");
      Tool.Result result =
          cluster.hactlTyping(
              PASSWORD,
              "alice",
              "vm backup setup %s --local-disk --password-file - --password-saved --schedule never"
                  .formatted(repository)
                  .split(" "));
      assertThat(result.exitCode()).as(result.said()).isEqualTo(ExitCode.OK);

      Path unmounted = Files.move(repository, repository.resolveSibling("unmounted"));
      assertThat(hactl(cluster, RUN)).contains("job 1");
      TestCluster.await("the alert arrives", () -> hasAlert(false));
      assertThat(hactl(cluster, "doctor"))
          .contains("[last-backup-failed]", "never (last try failed)");
      assertThat(hactl(cluster, "metrics"))
          .contains("had_problem{code=\"last-backup-failed\",resource=\"\",node=\"bob\"} 1");
      browser.awaitText("main", "never (last try failed)");
      browser.photograph("console-backups-failed");

      Files.move(unmounted, repository);
      cancelAWaitingJob(cluster, browser, repository);
      assertThat(hactl(cluster, RUN)).contains("is complete");
      TestCluster.await("the alert is resolved", () -> hasAlert(true));
      assertThat(hactl(cluster, "status -o json")).doesNotContain("last-backup-failed");
      assertThat(hactl(cluster, "metrics"))
          .containsPattern("had_backup_timestamp_seconds\\{kind=\"cluster\",name=\"bob\"} [1-9]");
      assertThat(hactl(cluster, "vm backup test bob")).contains("has the right checksums");
      browser.awaitText("main", "ago (no schedule)");
      browser.awaitText("main", "ago (checksums only)");
      browser.photograph("console-backups");
      warnsBeforeAnOverwriteIsCanceled(browser);
      assertThat(browser.barriers()).isEmpty();
      assertThat(browser.complaints()).isEmpty();
    } finally {
      webhook.stop(0);
    }
  }

  /** restic locks the repository before it reads the new password, which never arrives. */
  private static void cancelAWaitingJob(TestCluster cluster, Browser browser, Path repository)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("restic", "--no-cache", "-r", repository.toString(), "key", "passwd");
    builder.environment().put("RESTIC_PASSWORD", PASSWORD);
    Process lock = builder.start();
    try {
      TestCluster.await("the repository is locked", () -> isLocked(repository));
      assertThat(hactl(cluster, "vm backup prune --no-wait")).contains("Job 3");
      browser.awaitText("main", "Job 3: prune backups · running, step 4 of 4");
      assertThat(hactl(cluster, "jobs")).contains("vm backup prune", "step 4 of 4");
      browser.photograph("console-backups-job");
      browser.click("Cancel job 3");
      browser.click("Cancel the job");
      browser.awaitText("main", "Job 3: prune backups · canceled");
    } finally {
      lock.destroy();
      lock.onExit().join();
    }
  }

  /** The cluster has no DRBD, so the browser gets a prepared job. */
  private static void warnsBeforeAnOverwriteIsCanceled(Browser browser) {
    browser.run(
        """
        const real = fetch;
        const steps = ["BEGIN_OVERWRITE", "WRITE_BACKUP", "END_OVERWRITE"]
          .map((action) => ({ action, nodes: [] }));
        const plan = { kind: "RESTORE", volumes: [{ name: "files" }], steps, detail: {} };
        const jobs = [{ id: 9, author: "root", started: new Date(), state: "RUNNING", position: 1,
          percent: 40, failures: [], plan }];
        window.fetch = async (path, how) =>
          path === "/v1/jobs" ? Response.json({ jobs }) : real(path, how);
        """);
    browser.awaitText("main", "Job 9: restore files · running, step 2 of 3, 40%");
    browser.click("Cancel job 9");
    browser.awaitText("dialog", "The disks stay half written");
  }

  private static boolean isLocked(Path repository) {
    try (Stream<Path> locks = Files.list(repository.resolve("locks"))) {
      return locks.findAny().isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  private boolean hasAlert(boolean resolved) {
    return alerts.stream()
        .anyMatch(
            alert -> alert.about().startsWith("last-backup-failed/") && alert.over() == resolved);
  }

  private HttpServer webhook() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          alerts.addAll(
              Json.read(exchange.getRequestBody().readAllBytes(), AlertMessage.class).alerts());
          exchange.sendResponseHeaders(204, -1);
        });
    server.start();
    return server;
  }

  private static String hactl(TestCluster cluster, String words) {
    return cluster.hactl("alice", words.split(" ")).said();
  }
}
