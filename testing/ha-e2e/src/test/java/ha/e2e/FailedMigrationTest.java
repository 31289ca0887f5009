package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.e2e.Requires.HostFeature;
import ha.testing.NeedsPackages;
import ha.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The user learns that a live migration has ended in a restart. */
@TakesLong
@Slow
class FailedMigrationTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  void hactlMigrateFails(TestCluster cluster) {
    addGuest(cluster, "db");

    Tool.Result result = cluster.hactl("alice", "migrate", "db", "--yes");

    assertThat(result.said()).contains("db was restarted on");
    assertThat(result.exitCode()).isEqualTo(1);
  }

  @Test
  @Requires(HostFeature.BROWSER)
  @NeedsPackages
  void theConsoleReportsTheRestart(TestCluster cluster) {
    try (Browser browser = new Browser()) {
      addGuest(cluster, "mail");
      browser.open(ConsolePagesTest.link(cluster, "alice"));
      browser.awaitText(".truth", "Live");
      browser.go("resource/mail");
      browser.tabTo("Move");
      browser.press(Keys.ENTER);
      browser.awaitText("dialog", "migrate mail from");

      browser.tabTo("Move mail");
      browser.press(Keys.ENTER);

      browser.awaitText("dialog .outcome", "mail was restarted on");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static void addGuest(TestCluster cluster, String name) {
    cluster.apply(
        "alice",
        "  " + name + ": {agent: dummy, with: {fail-on: migrate_to}, live-migration: true}\n");
    cluster.await("alice", name + " runs", s -> TestCluster.runs(s, name) && s.settled());
  }
}
