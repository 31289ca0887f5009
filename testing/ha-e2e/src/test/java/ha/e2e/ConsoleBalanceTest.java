package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.NeedsPackages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The button for a balancing. The cluster has no VMs, so the second preview is a prepared one. */
@TakesLong
@NeedsPackages
class ConsoleBalanceTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  private static final String ONE_MIGRATION =
      """
      const realFetch = fetch;
      window.fetch = async (path, how) => {
        if (!path.endsWith("jobs/start")) return realFetch(path, how);
        window.sent = how.body;
        return Response.json({ warnings: [], preview: "checksum", job: { plan: { steps: [] } },
          changes: [{ text: "migrate web live to bob" }] });
      };
      """;

  @Test
  void theButtonShowsAPreviewAndThenStartsThatJob(TestCluster cluster) {
    cluster.awaitWhole();
    try (Browser browser = new Browser()) {
      browser.open(ConsolePagesTest.link(cluster, "alice"));
      browser.awaitText(".truth", "Live");
      browser.go("vms");
      browser.click("Balance");
      browser.click("Preview");
      browser.awaitText("dialog .preview", "Nothing needs to change.");
      assertThat(browser.barriers()).isEmpty();
      browser.click("Cancel");

      browser.run(ONE_MIGRATION);
      browser.click("Balance");
      browser.click("Preview");
      browser.awaitText("dialog .preview", "The job will migrate web live to bob.");
      browser.click("Migrate");
      browser.await("the job is requested", "window.sent.includes('\"dryRun\":false')");
      assertThat(String.valueOf(browser.run("return window.sent")))
          .contains("\"type\":\"BalanceVms\"", "\"preview\":\"checksum\"");
      assertThat(browser.complaints()).isEmpty();
    }
  }
}
