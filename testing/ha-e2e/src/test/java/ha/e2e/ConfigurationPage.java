package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import java.util.List;
import java.util.Optional;

/** The console's editor and rollback. */
final class ConfigurationPage {
  private ConfigurationPage() {}

  static void checkEditAndRollback(Browser browser, TestCluster cluster) {
    long base = cluster.awaitWhole().revision();
    browser.go("definitions");
    browser.click("Edit");
    browser.appendToEditor("bogus1: 2");
    browser.go("orders");
    browser.go("definitions");
    browser.click("Check and preview");
    browser.awaitText("dialog", "bogus1");
    assertThat(browser.holds("document.querySelector('dialog .primary').disabled")).isTrue();
    browser.click("Line ");
    browser.press("# edited");
    browser.click("Check and preview");
    browser.awaitText("dialog ins", "+# edited");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-configuration");
    browser.click("Apply the configuration");
    browser.awaitText("h2", "Revision " + (base + 1));
    browser.awaitText(".text", "# edited");

    browser.click("Roll back to " + base + "…");
    browser.awaitText("dialog del", "-# edited");
    browser.click("Roll back to revision");
    browser.awaitText("main li", "rollback to revision " + base);
    browser.await("the text is restored", "!document.body.innerText.includes('# edited')");

    browser.click("Edit");
    browser.appendToEditor("# mine");
    assertThat(cluster.hactl("bob", "config", "rollback", "" + (base + 1), "--yes").exitCode())
        .isZero();
    browser.awaitText("[role=alert]", "this edit cannot be applied");
    browser.click("Check and preview");
    browser.awaitText("dialog .refusal", "changed the configuration");
    browser.click("Cancel");
    assertThat(browser.holds("document.querySelector('textarea').value.endsWith('# mine')"))
        .isTrue();
    browser.click("Discard…");
    browser.click("Discard changes");
    browser.awaitText("h2", "Revision " + (base + 3));
  }

  static void checkLosses(Browser browser, TestCluster cluster) {
    long before = cluster.awaitWhole().revision();
    String original = cluster.hactl("alice", "config", "show").said().strip() + "\n";
    String backup = "backup: {repository: /nonexistent, schedule: never, keep-daily: 30}\n";
    long base = apply(cluster, original.replace("access: {viewer: user:nobody}\n", backup));
    try {
      browser.go("definitions");
      browser.awaitText("h2", "Revision " + base);
      browser.click("Roll back to " + before + "…");
      browser.awaitText(
          "dialog", "keeps the current 'backup' settings and the withdrawal of roles");
      assertThat(browser.texts("dialog ins")).noneMatch(line -> line.contains("user:nobody"));
      assertThat(browser.texts("dialog del")).noneMatch(line -> line.contains("repository"));
      browser.photograph("console-rollback");
      browser.click("Cancel");

      browser.click("Edit");
      browser.await("the editor is open", "document.querySelector('textarea')");
      browser.run(
          """
          const area = document.querySelector("textarea");
          area.value = area.value.replace("keep-daily: 30", "keep-daily: 5").replace(/^alerts:.*$/m, "");
          area.dispatchEvent(new Event("input", { bubbles: true }));
          """);
      browser.click("Check and preview");
      browser.fill("Older backups are deleted", "keep-daily=5");
      browser.fill("All alerts end", "yes");
      assertThat(browser.holds("document.querySelector('dialog .primary').disabled")).isTrue();
      assertThat(browser.barriers()).isEmpty();
      browser.photographAtBothWidths("console-losses");
      browser.fill("All alerts end", "alerts");
      browser.click("Apply the configuration");
      browser.awaitText("h2", "Revision " + (base + 1));
      assertThat(cluster.hactl("alice", "config", "show").said())
          .contains("keep-daily: 5")
          .doesNotContain("alerts:");
    } finally {
      apply(cluster, original, "backups"); // The other tests share this cluster.
    }
  }

  private static long apply(TestCluster cluster, String yaml, String... losses) {
    var request =
        new ApplyRequest(
            "e2e.yaml", yaml, false, Optional.empty(), "test", List.of(), List.of(losses));
    return TestCluster.done(cluster.call("alice", Endpoints.APPLY, request))
        .revision()
        .orElseThrow();
  }
}
