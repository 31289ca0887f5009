package ha.daemon.runtime.config;

import ha.membership.ledger.DirectoryDisk;
import ha.membership.ledger.LedgerStore;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.syntax.Finding;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code had --set-links}: gives a stopped node new link addresses for itself and its peers. */
public final class SetLinks {
  private SetLinks() {}

  /**
   * Stores the addresses and prints those that the daemon will use.
   *
   * @param arguments each is {@code NODE=ADDRESS[,ADDRESS...]}; with none, nothing changes
   * @throws IllegalArgumentException if an argument is wrong; nothing is stored then
   * @throws IOException if the daemon is running or the state cannot be read or written
   */
  public static void run(NodeConfig config, List<String> arguments, PrintStream out)
      throws IOException {
    String yaml = storedConfiguration(config);
    Definitions definitions =
        ConfigLoader.recorded(yaml)
            .orElseThrow(() -> new IOException("the stored configuration cannot be read"));
    LinkOverrides overrides = LinkOverrides.read(config.stateDirectory()).pendingIn(definitions);
    if (!arguments.isEmpty()) {
      overrides = merged(overrides, arguments, definitions);
      requireValid(overrides, yaml);
      overrides.write(config.stateDirectory());
    }
    for (var node : definitions.nodes().entrySet()) {
      List<String> configured = node.getValue().links();
      List<String> used = overrides.linksOf(node.getKey(), configured);
      String before = used.equals(configured) ? "" : "  (was " + String.join(",", configured) + ")";
      out.println(node.getKey() + "=" + String.join(",", used) + before);
    }
    if (!arguments.isEmpty()) {
      out.println("Run the same command on every node, then start the daemon on all of them.");
      out.println("The cluster updates its configuration as soon as it has quorum.");
    }
  }

  private static String storedConfiguration(NodeConfig config) throws IOException {
    Path ledger = config.stateDirectory().resolve("ledger");
    Optional<String> yaml = Optional.empty();
    if (!Files.notExists(ledger)) {
      try (DirectoryDisk _ = DirectoryDisk.open(ledger)) {
        yaml = LedgerStore.inspect(ledger).definitions();
      } catch (IOException e) {
        throw new IOException(
            "cannot open the cluster state; stop the daemon with 'systemctl stop had', then run"
                + " this command as root ("
                + e.getMessage()
                + ")",
            e);
      }
    }
    return yaml.orElseThrow(() ->
        new IOException(
            "this node has no stored configuration yet; change the links in "
                + config.clusterFile()));
  }

  private static LinkOverrides merged(
      LinkOverrides earlier, List<String> arguments, Definitions definitions) {
    List<LinkOverrides.Change> changes = new ArrayList<>(earlier.changes());
    for (String argument : arguments) {
      LinkOverrides.Change change = parse(argument, definitions);
      changes.removeIf(other -> other.node().equals(change.node()));
      if (!change.to().equals(change.from())) {
        changes.add(change);
      }
    }
    return new LinkOverrides(changes);
  }

  private static LinkOverrides.Change parse(String argument, Definitions definitions) {
    String[] parts = argument.split("=", 2);
    List<String> addresses = parts.length == 2 ? List.of(parts[1].split(",", -1)) : List.of("");
    if (addresses.contains("")) {
      throw new IllegalArgumentException(
          "'" + argument + "': expected NODE=ADDRESS[,ADDRESS...], with one address per link");
    }
    for (var entry : definitions.nodes().entrySet()) {
      NodeName name = entry.getKey();
      NodeDefinition node = entry.getValue();
      if (name.value().equals(parts[0])) {
        return new LinkOverrides.Change(name, node.links(), addresses);
      }
    }
    throw new IllegalArgumentException(
        "there is no node '" + parts[0] + "'; the nodes are " + definitions.nodes().keySet());
  }

  /** Reports only new errors: the stored configuration may have some by today's rules. */
  private static void requireValid(LinkOverrides overrides, String yaml) {
    List<String> errors = new ArrayList<>(errors(overrides.applyTo(yaml)));
    errors.removeAll(errors(yaml));
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(
          errors.stream()
              .collect(Collectors.joining("\n  ", "the new links are not valid:\n  ", "")));
    }
  }

  private static List<String> errors(String yaml) {
    return ConfigLoader.read("configuration", yaml).findings().stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .map(Finding::message)
        .toList();
  }
}
