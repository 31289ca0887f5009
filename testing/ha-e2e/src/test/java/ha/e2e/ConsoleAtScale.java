package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Measures the console with 8 daemons and 300 resources. By its name it is no part of the build;
 * docs/development/component-tests.md has its command.
 */
class ConsoleAtScale {
  private static final int RESOURCES = 300;

  /** Measures the CPU time of the page's thread, which does not depend on the host's load. */
  private static void measure(Browser browser, String what, Runnable doing) {
    double before = browser.threadSeconds();
    doing.run();
    System.out.printf("%-40s %4.0f ms%n", what, (browser.threadSeconds() - before) * 1000);
  }

  @Test
  void measure() {
    try (Browser browser = new Browser();
        TestCluster cluster = new TestCluster(8, Site.Fencing.BMC)) {
      cluster.start();
      cluster.apply("alice", machines());
      cluster.awaitAny("all run", s -> TestCluster.runs(s, "vm" + RESOURCES) && s.settled());
      browser.open(ConsolePagesTest.link(cluster, "alice"));
      browser.awaitText(".verdict", "resources running");
      assertThat(browser.texts("tbody th")).hasSizeGreaterThan(RESOURCES);
      browser.photograph("console-at-scale");
      for (String page : List.of("timeline", "dependencies", "node/bob", "")) {
        measure(browser, "opening #/" + page, () -> browser.go(page));
      }
      measure(browser, "typing vm17 into the filter", () -> browser.press("/vm17"));
      browser.go("orders");
      browser.go("");
      browser.run(
          """
          const { status } = await import("/base/live.js");
          window.changes = 0;
          const set = status.set.bind(status);
          status.set = (value) => (window.changes++, set(value));
          """);
      measure(browser, "a node is emptied", () -> empty(cluster));
      System.out.println("  in " + browser.run("return window.changes") + " changes of the status");
      measure(browser, "what if carol dies", () -> imagine(browser));
    }
  }

  private static void imagine(Browser browser) {
    browser.click("Simulate failure: carol");
    browser.await("it is drawn", "document.querySelector('.fate')");
  }

  private static void empty(TestCluster cluster) {
    cluster.order("alice", new Order.StandbyOrder(new NodeName("bob"), true, Optional.empty(), ""));
    cluster.awaitAny("bob is empty", s -> !s.overrides().isEmpty() && s.settled());
  }

  private static String machines() {
    return lines("  vm%d: {agent: dummy}\n")
        + "constraints:\n"
        + lines("  - order: [cache, vm%d]\n");
  }

  private static String lines(String each) {
    return IntStream.rangeClosed(1, RESOURCES)
        .mapToObj(each::formatted)
        .collect(Collectors.joining());
  }
}
