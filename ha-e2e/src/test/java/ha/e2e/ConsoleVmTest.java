package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.ResourceStatus.State;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** A real QEMU guest on two nodes with libvirt and SSH, administered from a real browser. */
@TakesLong
class ConsoleVmTest {
  @RegisterExtension
  static final ClusterGuard GUARD = new ClusterGuard(2, Site.Fencing.BMC, TestNode::hasLibvirt);

  @BeforeAll
  static void requireTools() {
    LibvirtNodes.requireTools();
  }

  @Test
  void serialConsoleFollowsTheVmAndResizeRestartsIt(TestCluster cluster) throws IOException {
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

      cluster.order(
          source,
          new Order.MigrateOrder(
              new ResourceId("guest"), Optional.of(new NodeName(target)), Optional.empty(), ""));
      awaitGuest(browser, target, "z");
      // By default, ssh would disconnect here.
      browser.press(Keys.ENTER, "~. over ssh");
      browser.await("the guest answers", "shows('^. OVER SSH')");
      browser.pressWithControl("]");
      browser.awaitText(":focus", "Reconnect");
      assertThat(browser.barriers()).isEmpty();
      browser.photograph("console-serial");

      assertThat(runs(cluster, "virsh .* console -- guest")).isTrue();
      browser.go("vms");
      TestCluster.await("ssh and virsh have exited", () -> !runs(cluster, "virsh .* console "));
      browser.awaitText("tbody tr", "last paused for");
      assertThat(browser.texts("tbody tr")).hasSize(1);
      browser.photograph("console-vms");

      resize(browser, cluster);
      browser.go("serial/guest");
      awaitGuest(browser, target, "x");
      cluster.hactl(source, "vm", "resize", "guest", "--cpus=3", "--yes");
      assertThat(runs(cluster, "qemu.* -smp 3,")).isTrue();
      awaitGuest(browser, target, "y");
      browser.checkRequests();
      // Chromium logs a performance hint about the canvas of xterm.js.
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
          return browser.holds("shows('" + key.toUpperCase(Locale.ROOT) + "')");
        });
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

  private static void resize(Browser browser, TestCluster cluster) {
    browser.click("Resize");
    browser.await(
        "the current size is shown", "document.querySelector('dialog input')?.value === '0.0625'");
    browser.tabTo("Memory");
    browser.press("100000", Keys.ENTER);
    browser.awaitText("dialog .refusal", "of memory [vm-host-unsuitable]");
    browser.photograph("console-resize-refused");

    browser.pressWithControl("a");
    browser.press("0.125", Keys.TAB, "2", Keys.ENTER);
    browser.awaitText("dialog ins", ">128</memory>");
    browser.awaitText("dialog", "restart guest on");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-resize");
    assertThat(runs(cluster, "qemu.* -smp 1,")).isTrue();
    browser.click("Resize and restart guest");
    TestCluster.await(
        "QEMU has the new size", () -> runs(cluster, "qemu.* -m (128|size=131072k) .* -smp 2,"));
  }

  private static boolean runs(TestCluster cluster, String commandLine) {
    return cluster.nodes().stream()
        .flatMap(node -> ProcessHandle.of(node.daemonPid()).stream())
        .flatMap(ProcessHandle::descendants)
        .flatMap(process -> process.info().commandLine().stream())
        .anyMatch(Pattern.compile(commandLine).asPredicate());
  }
}
