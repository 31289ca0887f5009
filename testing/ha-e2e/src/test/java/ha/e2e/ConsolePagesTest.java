package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import ha.api.ConsoleLink;
import ha.api.ConsoleRequest;
import ha.api.Endpoints;
import ha.api.Reply;
import ha.cli.Hactl;
import ha.e2e.Requires.HostFeature;
import ha.model.json.Json;
import ha.testing.NeedsPackages;
import ha.testing.NeedsRoot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;
import picocli.CommandLine;

/** The console's pages in a real browser, served by real daemons. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TakesLong
@NeedsPackages
class ConsolePagesTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3);

  private static final String MORE =
      """
        site: {group: {address: {agent: dummy}, server: {agent: dummy}}}
      constraints:
        - order: [cache, site]
        - together: [site, cache]
      access: {viewer: user:nobody}
      alerts: {team: {agent: /bin/true}}
      """;

  private Optional<Browser> started = Optional.empty();

  @BeforeAll
  void startBrowser() {
    started = Optional.of(new Browser());
  }

  @AfterEach
  void browserHasNoComplaint() {
    started.orElseThrow().checkRequests();
    assertThat(started.orElseThrow().complaints()).isEmpty();
  }

  @AfterAll
  void closeBrowser() {
    started.ifPresent(Browser::close);
  }

  /** The first request generates a certificate, which can time out on a busy host. */
  static String link(TestCluster cluster, String node) {
    Reply<ConsoleLink> reply =
        Awaitility.await("the console of " + node)
            .pollDelay(Duration.ZERO)
            .atMost(TestCluster.PATIENCE)
            .until(
                () -> cluster.call(node, Endpoints.CONSOLE, new ConsoleRequest(Optional.empty())),
                answer -> answer instanceof Reply.Done<ConsoleLink>);
    return TestCluster.done(reply).link();
  }

  private Browser loggedIn(TestCluster cluster, String node) {
    if (!TestCluster.runs(cluster.awaitWhole(), "server")) {
      cluster.apply(node, MORE);
      cluster.await(node, "all runs", s -> TestCluster.runs(s, "server") && s.settled());
    }
    Browser browser = started.orElseThrow();
    browser.open(link(cluster, node));
    browser.awaitText(".truth", "Live");
    return browser;
  }

  @Test
  void linkLetsInOnceAndLeavesNoTrace(TestCluster cluster) {
    Browser browser = started.orElseThrow();
    String link = link(cluster, "alice");

    browser.open(link);
    browser.awaitText(".truth", "from alice");
    assertThat(browser.address()).endsWith("/#/");

    browser.press("?");
    browser.click("Log out");
    browser.awaitText("h1", "Not logged in");

    browser.open(link);
    browser.awaitText("main", "has already been used");
    assertThat(browser.barriers()).isEmpty();
  }

  @Test
  void everyPageIsCompleteAndFreeOfBarriers(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    String[][] pages = {
      {"", "started on " + cluster.webNode()},
      {"", "Failover is ready"},
      {"", "Move…"},
      {"timeline", "was applied: test"},
      {"dependencies", "site runs where cache runs"},
      {"fencing", "Every other member can fence this node"},
      {"orders", "No overrides are active"},
      {"definitions/3", "agent: stateful"},
      {"volumes", "No jobs have run"},
      {"vms", "The cluster has no VMs"},
      {"node/bob", "Put the node in standby first"},
      {"resource/web", "web runs on " + cluster.webNode()},
    };
    for (String[] page : pages) {
      browser.go(page[0]);
      browser.awaitText("main", page[1]);
      assertThat(browser.texts(".refusal")).as(page[0]).isEmpty();
      assertThat(browser.barriers()).as(page[0]).isEmpty();
      browser.size(360, 740);
      boolean fits = browser.holds("document.documentElement.scrollWidth <= innerWidth");
      browser.size(1280, 800);
      assertThat(fits).as("%s fits a phone", page[0]).isTrue();
    }
  }

  /** The advice comes from the daemon. The cluster has no VMs, so their verdicts are prepared. */
  @Test
  void theOverviewListsEachReasonOnce(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.awaitText(".protection", "--power-cycle");
    browser.run(
        """
        const { status } = await import("/base/live.js");
        const reasons = [{ code: "vm-in-maintenance", node: null, text: "it stays", fixes: [] }];
        const answers = ["FAILOVER", "MIGRATION", "NETWORK", "RESTORE", "ALERTS"].map((question, i) =>
          i < 2 ? { question, result: "NO", reasons } : { question, result: "YES", checked: status.value.at, reasons: [] });
        const vms = Array.from({ length: 20 }, (_, i) => ({ vm: `vm${i}`, node: "bob", answers }));
        const set = status.set.bind(status);
        status.set = (next) => set({ ...next, protection: { ...next.protection, vms } });
        status.set(status.value);
        """);

    browser.awaitText(".protection", "Failover and migration not working for all 20 VMs");
    assertThat(browser.texts(".protection").getFirst())
        .containsOnlyOnce("it stays")
        .contains("Restore: yes, checked");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-protection");
    browser.go("node/bob");
    browser.awaitText("main", "and 15 more cannot migrate live");
    assertThat(browser.texts("main").getFirst()).doesNotContain("reboot is safe");
  }

  @Test
  void nodeIsTakenOutByKeyboardAfterItsEffectWasShown(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    String node = cluster.webNode();
    browser.go("node/" + node);

    browser.tabTo("Standby");
    browser.press(Keys.ENTER, Keys.ENTER);
    browser.awaitText("dialog", "move web from " + node);
    browser.tabTo("Reason");
    browser.press("it's the fan");
    browser.awaitText("dialog code", "hactl standby " + node + " --reason 'it'\\''s the fan'");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-command");
    assertThat(cluster.awaitWhole().overrides()).as("nothing is ordered yet").isEmpty();

    browser.tabTo("Put " + node + " in standby");
    browser.press(Keys.ENTER);
    browser.awaitText("dialog", "All actions have finished");
    assertThat(cluster.webNode()).isNotEqualTo(node);
    browser.press(Keys.ESCAPE);
    browser.awaitText("main", "You can reboot or power off " + node + " now");

    browser.press("6");
    browser.awaitText("tbody tr", "it's the fan");
    assertThat(browser.barriers()).isEmpty();
    assertThat(cluster.hactl("bob", "unstandby", node).exitCode()).isZero();
    browser.awaitText("main", "No overrides are active");
  }

  @Test
  void configurationIsCheckedAppliedAndRolledBack(TestCluster cluster) {
    ConfigurationPage.checkEditAndRollback(loggedIn(cluster, "alice"), cluster);
  }

  @Test
  void eachLossIsConfirmedByNameAndARollbackKeepsTheProtections(TestCluster cluster) {
    ConfigurationPage.checkLosses(loggedIn(cluster, "alice"), cluster);
  }

  /** The cluster has no DRBD, so only the refusals come from a daemon. */
  @Test
  void volumeIsRemovedOnlyAfterAPreviewAndItsName(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.run(
        """
        const real = fetch;
        const volume = { name: "data", bytes: 2 ** 31, complete: true, verify: { last: null },
          replicas: [{ node: "alice" }, { node: "bob" }] };
        const steps = [{ action: "FUTURE_ACTION", nodes: ["bob"] }];
        const job = { id: 7, author: "root", started: new Date(), state: "RUNNING", position: 0,
          percent: 40, failures: [], plan: { kind: "REMOVE", volumes: [volume], steps } };
        const jobs = [];
        window.fetch = async (path, how) => {
          if (path === "/v1/managed-volumes") return Response.json({ volumes: [volume] });
          if (path === "/v1/jobs") return Response.json({ jobs });
          if (!how.body?.includes("RemoveVolume")) return real(path, how);
          if (!JSON.parse(how.body).dryRun) jobs.push(job);
          return Response.json({ job, diff: "", warnings: [] });
        };
        """);
    browser.go("volumes");
    browser.click("Verify");
    browser.click("Preview");
    browser.awaitText("dialog .refusal", "no-such-volume");
    browser.press(Keys.ESCAPE);
    browser.click("Create");
    browser.tabTo("Name");
    browser.press("new", Keys.TAB, "1", Keys.TAB, "alice bob", Keys.ENTER);
    browser.awaitText("dialog .refusal", "[volume-");
    browser.press(Keys.ESCAPE);

    browser.click("Remove");
    browser.click("Preview");
    browser.awaitText("dialog li", "Future action (bob)");
    assertThat(browser.holds("document.querySelector('dialog .primary').disabled")).isTrue();
    browser.tabTo("Type");
    browser.press("data", Keys.ENTER);
    browser.awaitText("main li", "step 1 of 1, 40%");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-volumes");
    browser.click("Cancel job 7");
    browser.click("Cancel the job");
    browser.awaitText("dialog .refusal", "no-such-job");
  }

  /** The cluster has no hypervisor, so the daemon refuses the request that it has understood. */
  @Test
  void vmFormIsCheckedByTheDaemon(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.go("vms");
    browser.click("Create");
    browser.fill("Name", "web");
    browser.choose("Image or ISO", "A file on a node");
    browser.fill("Path", "/var/tmp/noble.img" + Keys.ENTER);
    browser.awaitText("dialog .refusal", "format");
    browser.choose("Format", "qcow2");
    browser.fill("Blank disk", "/dev/ha-test-missing");
    browser.fill("Public SSH keys", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43));
    browser.click("Preview");
    browser.awaitText("dialog .refusal", "vm-exists");
    assertThat(browser.barriers()).isEmpty();
  }

  @Test
  void nodePageShowsLoadAndLog(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.go("node/bob");
    browser.awaitText(".answer-line", "A clean reboot is safe");
    browser.photograph("console-reboot");
    browser.awaitText("dt", "team");
    browser.run("scrollTo(0, document.body.scrollHeight)");
    browser.photograph("console-alert-recipients");
    browser.awaitText("dd", "GiB available");
    browser.run("document.querySelector('pre.diff').parentElement.open = true");
    browser.awaitText("pre.diff", "INFO");
    assertThat(browser.texts("dd"))
        .noneMatch(text -> text.contains("NaN") || text.contains("undefined"));
    browser.run("document.querySelector('pre.diff').scrollIntoView()");
    browser.photograph("console-node-load");
  }

  @Test
  void membersOfAGroupShowTheirDependencies(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    for (String page : List.of("resource/server", "dependencies")) {
      browser.go(page);
      browser.awaitText("main", "server starts after address");
    }
    browser.photograph("console-dependencies");
  }

  @Test
  void fencingTakesTheNameAndAReason(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.go("node/bob");
    String ready = "!document.querySelector('dialog .primary').disabled";

    browser.click("Fence");
    browser.awaitText("dialog", "bob is powered off, which interrupts");
    browser.tabTo("Reason");
    browser.press("test", Keys.TAB, "bo", Keys.ENTER);
    assertThat(browser.holds(ready)).isFalse();
    browser.press("b");
    assertThat(browser.holds(ready)).isTrue();
    browser.press(Keys.ESCAPE);

    assertThat(cluster.historyText("alice")).noneMatch(line -> line.contains("fencing of bob"));
  }

  @Test
  void whatWasImaginedHappensAndThePageSaysHowOldItIs(TestCluster cluster) {
    String victim = cluster.webNode();
    String survivor = cluster.other(victim).name();
    Browser browser = loggedIn(cluster, victim);
    browser.click("Simulate failure: " + victim);
    browser.awaitText("tbody th", "would restart on");
    String heir = webRow(browser).replaceFirst(".* would restart on (\\w+).*", "$1");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-what-if");

    cluster.node(victim).staysOff(true);
    cluster.node(victim).powerOff();
    browser.awaitText(".truth", "No updates from " + victim);
    assertThat(browser.holds("document.querySelector('main.stale')")).isTrue();
    assertThat(browser.texts("h1").getFirst()).startsWith("Last known");
    assertThat(browser.barriers()).isEmpty();

    browser.open(link(cluster, survivor));
    browser.awaitText("thead th", "booting (fenced)");
    cluster.awaitWebElsewhere(victim);
    assertThat(cluster.webNode()).isEqualTo(heir);
    TestCluster.await("the map follows", () -> webRow(browser).endsWith("started on " + heir));
    browser.go("timeline");
    browser.awaitText(".events .is-bad", victim + " lost");
    browser.awaitText("table.list", "node " + victim + " was lost");
    browser.awaitText("table.list", "resumed on " + heir);
    assertThat(browser.holds("document.querySelector('.lane .span .fencing')")).isTrue();
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-timeline");
    new FailureCount(browser).checkLatestLoss();

    browser.go("");
    cluster.node(victim).staysOff(false);
    cluster.node(victim).powerOff();
    cluster.node(victim).powerOn();
    browser.awaitText(".verdict", "3 of 3 nodes");
  }

  private static String webRow(Browser browser) {
    return browser.texts("tbody th").stream().filter(t -> t.startsWith("web")).findAny().orElse("");
  }

  @Test
  void panelFailsAlone(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.run(
        """
        const real = fetch;
        window.fetch = (path, how) =>
          path.includes("/explain") ? Promise.resolve(Response.json({})) : real(path, how);
        """);

    browser.go("resource/site");

    browser.awaitText(".refusal", "cannot be shown");
    browser.awaitText("main", "site starts after cache starts");
    browser.go("orders");
    assertThat(browser.complaints()).isNotEmpty().allMatch(line -> line.contains("TypeError"));
  }

  @Test
  void everyLineThatIsShownIsOneOfHactl(TestCluster cluster) {
    List<String> lines =
        loggedIn(cluster, "alice")
            .strings(
                """
                const { advised, shellLine, fixesText, maintenance, ...others } = await import("/base/commands.js");
                const all = Object.values(others).map((make) => make("one", "two"));
                return [...all, maintenance(true, { node: "one" }), maintenance(false)].map((c) =>
                  [...c.line, ...(c.expires ? ["--until", "1h"] : []), "--reason", "why"].join(" "));
                """);

    assertThat(lines).hasSizeGreaterThan(10);
    for (String line : lines) {
      assertThatCode(() -> new CommandLine(Hactl.commands()).parseArgs(line.split(" ")))
          .as(line)
          .doesNotThrowAnyException();
    }
  }

  @Test
  void onlyAFixThatMatchesACommandExactlyGetsAButton(TestCluster cluster) {
    List<String> buttons =
        loggedIn(cluster, "alice")
            .strings(
                """
                const { advised } = await import("/base/commands.js");
                return [
                  "hactl fence confirm bob --reason REASON",
                  "hactl quorum force --off bob --reason TEXT",
                  "hactl cleanup web --node bob",
                  "hactl fence test bob --power-cycle",
                  "hactl fence test NODE",
                  "hactl maintenance off bob",
                  "systemctl restart had",
                ].map((text) => advised({ command: text.split(" ") })?.title ?? "");
                """);

    assertThat(buttons)
        .containsExactly(
            "Confirm that bob is off",
            "Force quorum without bob",
            "Clear the failures of web on bob",
            "",
            "",
            "",
            "");
  }

  @Test
  void theBannerNamesAFailedServiceAndOffersItsFix(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    assertThat(
            cluster
                .hactl(
                    "alice",
                    "resource",
                    "add",
                    "mail",
                    "dummy",
                    "fail-on=start",
                    "--yes",
                    "--no-wait")
                .exitCode())
        .isZero();

    browser.awaitText("h1", "mail is down");
    browser.awaitText(".down", "An administrator must act");
    browser.awaitText(".problems .code", "[resource-down-after-failures]");
    browser.awaitText(".advice button", "Clean up");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-problem");

    assertThat(cluster.hactl("alice", "resource", "remove", "mail", "--yes").exitCode()).isZero();
    browser.awaitText("h1", "Healthy");
  }

  @Test
  @NeedsRoot
  @Requires(HostFeature.ROOT)
  void viewerSeesAllAndIsOfferedNothing(TestCluster cluster) {
    Browser browser = loggedIn(cluster, "alice");
    browser.go("node/bob");
    assertThat(browser.texts("main [aria-haspopup]")).isNotEmpty();
    browser.forgetCookies();

    browser.open(linkOfNobody(cluster));

    browser.awaitText(".who", "nobody · viewer");
    assertThat(browser.texts("nav a")).contains("Timeline").doesNotContain("Configuration");
    for (String page :
        List.of("", "dependencies", "fencing", "orders", "node/bob", "resource/web")) {
      browser.go(page);
      assertThat(browser.texts("main [aria-haspopup], .refusal")).as(page).isEmpty();
    }
  }

  /** The user gets only the read access that it needs for the test and build directories. */
  private static String linkOfNobody(TestCluster cluster) {
    Tool.Result said =
        Tool.run(
            "setpriv",
            "--reuid=nobody",
            "--regid=nogroup",
            "--clear-groups",
            "--inh-caps=+dac_read_search",
            "--ambient-caps=+dac_read_search",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            "ha.cli.Hactl",
            "console",
            "--output=json",
            "--socket=" + cluster.site().socket("alice"));
    assertThat(said.exitCode()).as(said.said()).isZero();
    return Json.read(said.said(), ConsoleLink.class).link();
  }
}
