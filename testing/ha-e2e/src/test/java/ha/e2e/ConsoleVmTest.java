package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.ResourceStatus.State;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** A real QEMU guest on two nodes with libvirt and SSH, administered from a real browser. */
@TakesLong
@NeedsRoot
class ConsoleVmTest {
  @RegisterExtension
  static final ClusterGuard GUARD = new ClusterGuard(2, Site.Fencing.BMC, TestNode::hasLibvirt);

  @BeforeAll
  static void requireTools() {
    LibvirtNodes.requireTools();
    GuestScreen.requireTools();
  }

  @Test
  void vmIsAdministeredThroughItsPageAndItsConsoles(TestCluster cluster) throws IOException {
    LibvirtNodes nodes = new LibvirtNodes(cluster.site());
    TestCluster.await("libvirtd answers", nodes::areReady);
    cluster.apply("alice", nodes.createGuest());
    try (Browser browser = new Browser()) {
      ClusterStatus status = cluster.awaitAny("the VM runs", s -> TestCluster.runs(s, "guest"));
      String source = TestCluster.nodeWith(status, "guest", State.STARTED).orElseThrow();
      String target = cluster.other(source).name();
      browser.open(ConsolePagesTest.link(cluster, source));
      browser.awaitText(".truth", "Live");
      exposeTerminal(browser);
      browser.go("serial/guest");
      awaitGuest(browser, source, "q");

      migrate(cluster, target);
      awaitGuest(browser, target, "z");
      // By default, ssh would disconnect here.
      browser.press(Keys.ENTER, "~. over ssh");
      browser.await("the guest answers", shows("^. OVER SSH"));
      hugeRepeatCountsAreIgnored(browser);
      browser.pressWithControl("]");
      browser.awaitText(":focus", "Reconnect");
      assertThat(browser.barriers()).isEmpty();
      browser.photograph("console-serial");

      assertThat(runs(cluster, "virsh .* console -- guest")).isTrue();
      browser.go("vms");
      TestCluster.await("ssh and virsh have exited", () -> !runs(cluster, "virsh .* console "));
      browser.awaitText("tbody tr", "started on " + target);
      browser.awaitText("tbody [data-column=CPU]", "%");
      assertThat(browser.texts("tbody tr")).hasSize(1);
      browser.photograph("console-vms");
      browser.go("");
      browser.awaitText(".verdict", "1 of 1 VM running");
      browser.awaitText(".verdict", "Busiest VM: guest");
      assertThat(browser.barriers()).isEmpty();
      browser.awaitText(".protection", "Alerts not working for guest");
      browser.awaitText(".protection", "[fencing-not-tested]");
      browser.photographAtBothWidths("console-vm-overview");
      browser.go("resource/guest");
      browser.awaitText(".protection", "hactl vm backup setup");
      browser.awaitText("dd", "last paused for");

      screenFollowsTheVm(browser, cluster, target, source);
      restartIsConfirmed(browser);
      browser.go("serial/guest");
      awaitGuest(browser, source, "x");
      cluster.hactl(source, "restart", "guest", "--yes");
      awaitGuest(browser, source, "y");
      new TypedVmPage(browser).check();
      powerOffAndRemove(browser, cluster);
      new SetupPage(browser, cluster).check();
      browser.checkRequests();
      // Chromium logs a performance hint about reading from a canvas.
      assertThat(browser.complaints()).allMatch(line -> line.contains("willReadFrequently"));
    }
  }

  /** virsh discards the input that arrives before it has attached. */
  private static void awaitGuest(Browser browser, String node, String key) {
    browser.awaitText(".serial", "Connected to " + node);
    TestCluster.await(
        "the guest answers on " + node,
        () -> {
          browser.press(key);
          return browser.holds(shows(key.toUpperCase(Locale.ROOT)));
        });
  }

  private static String shows(String text) {
    return "shows('" + text + "')";
  }

  /** A canvas has no text, so the test reads the terminal's buffer. */
  private static void exposeTerminal(Browser browser) {
    browser.run(
        """
        await (await import("/parts/terminal.js")).loadTerminal();
        const { open } = Terminal.prototype;
        Terminal.prototype.open = function (parent) {
          window.shows = (text) => [...Array(this.rows).keys()]
            .some((row) => this.buffer.active.getLine(row).translateToString().includes(text));
          open.call(this, parent);
        };
        """);
  }

  /** The guest swaps the case, and returns ESC [ for ESC {. */
  private static void hugeRepeatCountsAreIgnored(Browser browser) {
    for (String action : List.of("l", "m", "s", "t", "i", "z", "B")) {
      browser.press("a", Keys.ESCAPE, "{999999999" + action);
    }
    browser.press(Keys.ENTER, "a", Keys.ESCAPE, "{3B", "-still here");
    browser.await("the terminal works", shows("AAAA-STILL HERE"));
  }

  /** Starts with the VM on another node than the page's. */
  private static void screenFollowsTheVm(
      Browser browser, TestCluster cluster, String from, String to) {
    GuestScreen screen = new GuestScreen(browser);
    browser.go("screen/guest");
    screen.awaitAnswer(from, 'h');
    migrate(cluster, to);
    screen.awaitAnswer(to, 'k');
    browser.pressWithControl("]");
    browser.awaitText(":focus", "Reconnect");
    browser.run("document.querySelector('.vnc input').focus()");
    browser.press("Typed!", Keys.ENTER);
    TestCluster.await("the guest has received the line", () -> screen.shows('\r'));
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-screen");

    assertThat(runs(cluster, "socat - UNIX-CONNECT")).isTrue();
    browser.go("resource/guest");
    TestCluster.await("both relays have exited", () -> !runs(cluster, "socat - UNIX-CONNECT"));
  }

  private static void powerOffAndRemove(Browser browser, TestCluster cluster) {
    browser.go("resource/guest");
    browser.awaitText("dd", "64 MiB memory · 1 CPU");
    browser.awaitText("dd", "%");
    browser.awaitText("summary", "M is a migration");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-vm");
    browser.click("Power off");
    browser.awaitText("dialog", "hactl stop guest --force");
    browser.click("Power guest off");
    TestCluster.await("QEMU has exited", () -> !runs(cluster, "qemu.* -smp 3,"));
    browser.awaitText(".heading", "stopped");
    browser.press(Keys.ESCAPE);

    browser.click("Remove");
    browser.click("Preview");
    browser.awaitText("dialog li", "Request the shutdown of guest");
    browser.click("Remove guest");
    browser.awaitText("main", "The cluster has no VMs");
  }

  private static void migrate(TestCluster cluster, String to) {
    cluster.order(
        to,
        new Order.MigrateOrder(
            new ResourceId("guest"), Optional.of(new NodeName(to)), Optional.empty(), ""));
  }

  private static void restartIsConfirmed(Browser browser) {
    browser.click("Restart");
    browser.awaitText("dialog", "guest shuts down and boots again");
    browser.press(Keys.ESCAPE);
    browser.await("the dialog is closed", "!document.querySelector('dialog')");
  }

  private static boolean runs(TestCluster cluster, String commandLine) {
    return cluster.nodes().stream()
        .flatMap(node -> ProcessHandle.of(node.daemonPid()).stream())
        .flatMap(ProcessHandle::descendants)
        .flatMap(process -> process.info().commandLine().stream())
        .anyMatch(Pattern.compile(commandLine).asPredicate());
  }
}
