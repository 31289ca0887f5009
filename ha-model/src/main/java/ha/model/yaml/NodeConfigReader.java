package ha.model.yaml;

import static java.util.stream.Collectors.joining;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.system.TextFile;
import ha.model.system.TextFile.NotText;
import ha.model.yaml.read.DefinedNames;
import ha.model.yaml.syntax.DuplicateKeys;
import ha.model.yaml.syntax.Finding;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@link NodeConfig} as {@code had.keys} declares it. */
public final class NodeConfigReader {
  /** The keys that the file allows. */
  public static final Map<String, Keys> TABLES = Keys.read(NodeConfigReader.class, "had.keys");

  private static final Keys KEYS = TABLES.values().iterator().next();

  /** Matches boolean values. */
  private static final Pattern SWITCH = Pattern.compile("(?i)yes|no|true|false|on|off");

  private static final Pattern ADDRESS =
      Pattern.compile("(?<address>[0-9.]+|\\[[0-9a-fA-F:.]+\\]):(?<port>0|[1-9][0-9]{0,4})");

  private final Path file;
  private final PlainFile written;

  private NodeConfigReader(Path file, PlainFile written) {
    this.file = file;
    this.written = written;
  }

  /**
   * Reads the file.
   *
   * @param warned receives warnings, which do not prevent startup
   * @throws InvalidNodeConfig with one line for each error and its position
   */
  public static NodeConfig read(Path file, Consumer<Finding> warned) throws InvalidNodeConfig {
    try {
      PlainFile written =
          checked(file.toString(), TextFile.read(file), DuplicateKeys.THE_LAST_COUNTS);
      List<Finding> findings = written.findings();
      if (findings.stream().anyMatch(f -> f.severity() == Finding.Severity.ERROR)) {
        throw new InvalidNodeConfig(findings);
      }
      findings.forEach(warned);
      return new NodeConfigReader(file, written).build();
    } catch (NotText e) {
      throw new InvalidNodeConfig(List.of(Finding.of(file.toString(), e)));
    } catch (IOException e) {
      throw new InvalidNodeConfig(unreadable(file, e));
    }
  }

  /** The error message for an unreadable file, with a remedy. */
  static String unreadable(Path file, IOException e) {
    return "cannot read "
        + file
        + (e instanceof AccessDeniedException
            ? " (permission denied); run this as root"
            : " (" + e.getClass().getSimpleName() + "); give its path with --config");
  }

  /**
   * The errors and warnings for a file's text.
   *
   * @param machine the host that the file is for, if known
   */
  public static List<Finding> findings(String label, String text, Optional<HostName> machine) {
    PlainFile file = checked(label, text, DuplicateKeys.AN_ERROR);
    Optional<String> node = file.value("node").filter(NodeConfigReader::isName);
    if (node.isPresent() && machine.isPresent() && !machine.get().isOf(node.get())) {
      file.warnOfOtherHost(
          "node",
          "the key 'node' is set to "
              + node.get()
              + ", but this host is named "
              + machine.get().value(),
          machine.get().ifCopied());
    }
    return file.findings();
  }

  private static PlainFile checked(String label, String text, DuplicateKeys repeated) {
    PlainFile file = new PlainFile(label, text, KEYS, repeated);
    file.require(
        "node",
        NodeConfigReader::isName,
        "1 to 63 characters: letters, digits, '.', '_' or '-'",
        "use the name that this node has in the cluster configuration");
    file.require(
        "watchdog",
        device -> !SWITCH.matcher(device).matches(),
        "the path of a device",
        "set 'watchdog: /dev/watchdog', or remove the key to run without a watchdog");
    file.require(
        "metrics",
        at -> address(at).filter(known -> known.getPort() != 0).isPresent(),
        "an IP address and a port",
        "use a value such as 10.0.0.1:9664 or \"[fd00::1]:9664\", or remove the key to serve no"
            + " metrics");
    file.require(
        "watchdog-timeout",
        time -> Durations.parse(time).toNanosPart() == 0,
        "whole seconds",
        "use a value such as 10s");
    file.require(
        "watchdog-timeout",
        _ -> file.value("watchdog").isPresent(),
        "the key 'watchdog' to be set as well",
        "add 'watchdog: /dev/watchdog'");
    file.require(
        "console-address",
        at -> address(at).isPresent(),
        "an IP address and a port",
        "use a value such as 10.0.0.1:7806 or \"[fd00::1]:7806\"");
    file.require(
        "console-key",
        _ -> file.value("console-certificate").isPresent(),
        "the key 'console-certificate' to be set as well",
        "add 'console-certificate: FILE'");
    return file;
  }

  private static boolean isName(String text) {
    return DefinedNames.good(text, 63);
  }

  /** Accepts only IP literals, because DNS lookups can be slow during boot. */
  private static Optional<InetSocketAddress> address(String text) {
    Matcher parts = ADDRESS.matcher(text);
    try {
      return parts.matches()
          ? Optional.of(
              new InetSocketAddress(
                  InetAddress.ofLiteral(parts.group("address").replaceAll("[\\[\\]]", "")),
                  Integer.parseInt(parts.group("port"))))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private NodeConfig build() {
    Path run = path("run-directory").orElseThrow();
    return new NodeConfig(
        new NodeName(value("node").orElseThrow()),
        path("state-directory").orElseThrow(),
        run,
        path("key-file").orElseThrow(),
        path("previous-key-file"),
        path("cluster-file").orElseThrow(),
        path("socket").orElse(run.resolve("api.sock")),
        path("agent-directory"),
        path("watchdog").map(device -> new NodeConfig.Watchdog(device, timeout())),
        value("metrics").flatMap(NodeConfigReader::address),
        new NodeConfig.Console(
            Spelling.constant(NodeConfig.Opening.class, value("console").orElseThrow()),
            value("console-address").flatMap(NodeConfigReader::address).orElseThrow(),
            path("console-certificate"),
            path("console-key")),
        file);
  }

  private Duration timeout() {
    return Durations.parse(value("watchdog-timeout").orElseThrow());
  }

  /** The configured value or its default. */
  private Optional<String> value(String key) {
    return written.value(key).or(KEYS.get(key)::usual);
  }

  private Optional<Path> path(String key) {
    return value(key).map(text -> file.toAbsolutePath().resolveSibling(text).normalize());
  }

  /** The file cannot be used. The message is human-readable. */
  public static final class InvalidNodeConfig extends Exception {
    private static final long serialVersionUID = 1L;

    private InvalidNodeConfig(List<Finding> findings) {
      this(findings.stream().map(Finding::toString).collect(joining("\n")));
    }

    private InvalidNodeConfig(String message) {
      super(message);
    }
  }
}
