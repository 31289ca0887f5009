package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Needs;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** The local Chromium, restricted to loopback addresses. */
final class Browser implements AutoCloseable {
  private static final int MAX_TABS = 100;

  private final ChromeDriver driver;

  /** With both programs specified, Selenium downloads nothing and sends no statistics. */
  Browser() {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(onPath("chromium", "chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--disable-quic",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox");
    }
    options.setAcceptInsecureCerts(true);
    options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
    File program = onPath("chromedriver", "chromium-driver");
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(program).build(), options);
    driver.manage().timeouts().scriptTimeout(TestCluster.PATIENCE);
    size(1280, 800);
  }

  static void need() {
    onPath("chromium", "chromium");
    onPath("chromedriver", "chromium-driver");
  }

  private static File onPath(String name, String debianPackage) {
    Path found =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
            .map(directory -> Path.of(directory, name))
            .filter(Files::isExecutable)
            .findFirst()
            .orElse(Path.of("/usr/bin", name));
    Needs.program(found, debianPackage);
    return found.toFile();
  }

  // ---- user actions --------------------------------------------------------------------------

  /** Opens the link as if in a new tab. */
  void open(String link) {
    driver.get("about:blank");
    driver.get(link);
  }

  /** Goes to a page of the console, and waits until all its panels have their answers. */
  void go(String page) {
    run(
        """
        if (location.hash === arguments[0]) return;
        location.hash = arguments[0];
        await new Promise((done) => addEventListener("hashchange", () => setTimeout(done), { once: true }));
        """,
        "#/" + page);
    await(
        "the page is complete",
        "document.querySelector('h1') && !document.querySelector('[aria-busy]')");
  }

  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  void pressWithControl(String key) {
    new Actions(driver).keyDown(Keys.CONTROL).sendKeys(key).keyUp(Keys.CONTROL).perform();
  }

  /** Presses Tab until the focused element's label starts with this text. */
  void tabTo(String text) {
    List<String> passed = new ArrayList<>();
    while (passed.size() < MAX_TABS) {
      press(Keys.TAB);
      passed.add(
          String.valueOf(
              run("const at = document.activeElement; return (at.labels?.[0] ?? at).innerText")));
      if (passed.getLast().startsWith(text)) {
        return;
      }
    }
    throw new AssertionError("Tab does not lead to '" + text + "', only to " + passed);
  }

  void click(String button) {
    By named = By.xpath("//button[starts-with(normalize-space(), '" + button + "')]");
    TestCluster.await(
        "a button " + button,
        () -> {
          try {
            WebElement found = driver.findElement(named);
            if (!found.isEnabled()) {
              return false;
            }
            // The page's header would cover a button that the driver scrolls to the top.
            driver.executeScript("arguments[0].scrollIntoView({ block: 'center' })", found);
            found.click();
            return true;
          } catch (NoSuchElementException | StaleElementReferenceException e) {
            return false; // Not drawn yet, or drawn again since it was found.
          }
        });
  }

  /** Replaces the text of the dialog's field whose label starts with this text. */
  void fill(String label, String text) {
    WebElement input = find(labeled(label) + "/*[self::input or self::textarea]");
    input.sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
  }

  void chooseFile(String label, Path file) {
    find(labeled(label) + "/input").sendKeys(file.toString());
  }

  void choose(String label, String option) {
    find(labeled(label) + "//option[starts-with(., '" + option + "')]").click();
  }

  private static String labeled(String label) {
    return "//dialog//label[starts-with(normalize-space(), '" + label + "')]";
  }

  private WebElement find(String xpath) {
    try {
      TestCluster.await(xpath, () -> !driver.findElements(By.xpath(xpath)).isEmpty());
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; the page says " + texts("body"), e);
    }
    return driver.findElement(By.xpath(xpath));
  }

  void size(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Emulates the operating system's color scheme: {@code dark} or {@code light}. */
  void colours(String scheme) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  void forgetCookies() {
    driver.manage().deleteAllCookies();
  }

  // ---- page content --------------------------------------------------------------------------

  String address() {
    return String.valueOf(driver.getCurrentUrl());
  }

  /** The texts of all matching elements, with white space collapsed. */
  List<String> texts(String selector) {
    return strings(
        "return [...document.querySelectorAll(arguments[0])].map((e) =>"
            + " e.innerText.replace(/\\s+/g, ' ').trim())",
        selector);
  }

  void awaitText(String selector, String text) {
    try {
      TestCluster.await(
          "'" + text + "' in " + selector,
          () -> texts(selector).stream().anyMatch(seen -> seen.contains(text)));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; the page says " + texts("body"), e);
    }
  }

  /** Waits until a JavaScript expression is true. */
  void await(String what, String expression) {
    TestCluster.await(what, () -> holds(expression));
  }

  boolean holds(String expression) {
    return run("return Boolean(" + expression + ")").equals(true);
  }

  /** Runs the body of an asynchronous function in the page. */
  Object run(String script, Object... arguments) {
    return Objects.requireNonNullElse(
        driver.executeScript(
            "return (async function () {" + script + "}).apply(null, arguments)", arguments),
        "");
  }

  List<String> strings(String script, Object... arguments) {
    return ((List<?>) run(script, arguments)).stream().map(String::valueOf).toList();
  }

  /** The accessibility violations that axe finds, in the light and dark themes. */
  List<String> barriers() {
    if (!holds("window.axe")) {
      driver.executeScript(axe());
    }
    List<String> found = new ArrayList<>();
    for (String scheme : List.of("dark", "light")) {
      colours(scheme);
      found.addAll(
          strings(
              """
              const { violations } = await axe.run({ preload: false, resultTypes: ["violations"] });
              return violations.flatMap((v) => v.nodes.map((n) => `${arguments[0]}: ${v.id}: ${n.html}: ${n.failureSummary}`));
              """,
              scheme));
    }
    return found;
  }

  private static String axe() {
    try (InputStream in = Browser.class.getResourceAsStream("/axe.min.js")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The browser's errors since the last call: exceptions and content security policy violations.
   * Failed API requests are ignored, because they are not faults of the page.
   */
  List<String> complaints() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .map(LogEntry::getMessage)
        .filter(line -> !line.matches("https://127\\.0\\.0\\.1:\\d+/v1/\\S+ - Failed to load .*"))
        .toList();
  }

  /** Checks that the page has sent requests only to its own origin. */
  void checkRequests() {
    String origin = String.valueOf(run("return location.origin"));
    assertThat(strings("return performance.getEntriesByType('resource').map((e) => e.name)"))
        .allMatch(address -> address.startsWith(origin + "/"));
  }

  /** CPU time that the page's thread has used: scripts, styles, layout. */
  double threadSeconds() {
    run("await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))");
    driver.executeCdpCommand("Performance.enable", Map.of());
    Object all = driver.executeCdpCommand("Performance.getMetrics", Map.of()).get("metrics");
    return ((List<?>) Objects.requireNonNull(all))
        .stream()
            .map(metric -> (Map<?, ?>) metric)
            .filter(metric -> "ThreadTime".equals(metric.get("name")))
            .mapToDouble(metric -> Double.parseDouble(String.valueOf(metric.get("value"))))
            .sum();
  }

  /** Saves a screenshot in {@code target/e2e}. */
  void photograph(String name) {
    try {
      Files.write(
          Files.createDirectories(Path.of("target", "e2e")).resolve(name + ".png"),
          driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Saves the whole page as on a desktop and on a phone, and checks that it fits the phone. */
  void photographAtBothWidths(String name) {
    for (int width : List.of(390, 1280)) {
      size(width, 800);
      Object height =
          run(
              """
              await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
              const dialog = document.querySelector("dialog");
              return dialog ? dialog.scrollHeight + 100 : document.documentElement.scrollHeight;
              """);
      size(width, Math.max(800, ((Number) height).intValue()));
      photograph(name + "-" + width);
      assertThat(
              holds(
                  "[...document.querySelectorAll('html, dialog')].every((e) => e.scrollWidth <="
                      + " e.clientWidth)"))
          .as("%s fits %d pixels", name, width)
          .isTrue();
    }
    size(1280, 800);
  }

  @Override
  public void close() {
    driver.quit();
  }

  public void appendToEditor(String text) {
    await("the editor is open", "document.querySelector('textarea')");
    run(
        """
        const area = document.querySelector("textarea");
        area.focus();
        area.setSelectionRange(area.value.length, area.value.length);
        """);
    press(text);
  }
}
