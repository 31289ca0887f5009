package ha.setup.preflight;

import ha.membership.ledger.LedgerStore;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import ha.model.yaml.YamlReader;
import ha.setup.preflight.HostFacts.FormerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects a previous setup of this host.
 *
 * @param definitions the configuration in the replicated log, or else in the cluster file
 * @param state the state directory
 */
record PreviousSetupCheck(
    FormerSetup setup,
    Optional<Definitions> definitions,
    Path state,
    List<PreflightIssue> concerns) {
  private static final String NONE = "";
  private static final Path STATE = Path.of("/var/lib/had");
  private static final Path KEY = Path.of("/etc/had/key");
  private static final Path CLUSTER = Path.of("/etc/had/cluster.yaml");

  static PreviousSetupCheck of(FactSource source, Path file, String machine) {
    List<PreflightIssue> concerns = new ArrayList<>();
    Optional<NodeConfig> config = config(source.at(file), file, concerns);
    Path state = source.at(config.map(NodeConfig::stateDirectory).orElse(STATE));
    Optional<String> kept =
        Files.exists(state.resolve("meta")) ? recorded(state, concerns) : Optional.of(NONE);
    // A daemon that waits for its peers, or failed to start, leaves a log without a configuration.
    boolean ledger = !kept.equals(Optional.of(NONE));
    boolean key = Files.exists(source.at(config.map(NodeConfig::keyFile).orElse(KEY)));
    Optional<Definitions> definitions =
        kept.filter(text -> !text.equals(NONE))
            .or(() -> source.text(source.at(config.map(NodeConfig::clusterFile).orElse(CLUSTER))))
            .flatMap(yaml -> YamlReader.definitionsIn("definitions", yaml));
    Optional<String> node = config.map(c -> c.node().value());
    List<String> nodes =
        definitions.stream()
            .flatMap(d -> d.nodes().keySet().stream().map(NodeName::value))
            .toList();
    FormerSetup setup =
        new FormerSetup(node, definitions.map(d -> d.cluster().name()), nodes, key, ledger);
    copied(setup, file, machine).ifPresent(concerns::add);
    return new PreviousSetupCheck(setup, definitions, state, concerns);
  }

  private static Optional<NodeConfig> config(Path real, Path file, List<PreflightIssue> concerns) {
    if (!Files.exists(real)) {
      return Optional.empty();
    }
    try {
      return Optional.of(NodeConfigReader.read(real, _ -> {}));
    } catch (InvalidNodeConfig e) {
      concerns.add(
          PreflightIssue.refuses(
              SetupCode.PREVIOUS_SETUP_FOUND,
              "the daemon could not start with " + file + ": " + e.getMessage(),
              "fix the file, or move it away"));
      return Optional.empty();
    }
  }

  /** The configuration in the replicated log, or {@link #NONE}; empty if it cannot be read. */
  private static Optional<String> recorded(Path state, List<PreflightIssue> concerns) {
    try {
      return Optional.of(LedgerStore.inspect(state).definitions().orElse(NONE));
    } catch (IOException | IllegalArgumentException e) {
      concerns.add(
          PreflightIssue.unseen(
              SetupCode.PREVIOUS_SETUP_FOUND,
              "the cluster state in " + state + " cannot be read: " + e.getMessage(),
              "run the command as root; if the state is damaged, see \"Replace a server\" in"
                  + " docs/owner/replace-hardware.md"));
      return Optional.empty();
    }
  }

  /** Detects files copied from another host: they name another node, or are incomplete. */
  private static Optional<PreflightIssue> copied(FormerSetup setup, Path file, String machine) {
    Optional<String> other = setup.node().filter(node -> !new HostName(machine).isOf(node));
    if (other.isPresent()) {
      return Optional.of(
          setup.ledger()
              ? PreflightIssue.refuses(
                  SetupCode.PREVIOUS_SETUP_FOUND,
                  file
                      + " and the cluster state belong to "
                      + other.get()
                      + ", but this server is "
                      + machine,
                  "if the server was renamed, run hostnamectl set-hostname "
                      + other.get()
                      + "; if its disk was cloned, run rm -r /var/lib/had "
                      + file)
              : PreflightIssue.refuses(
                  SetupCode.PREVIOUS_SETUP_FOUND,
                  file + " was copied from " + other.get() + ", but this server is " + machine,
                  "rm " + file));
    }
    return setup.key() && setup.node().isEmpty() && !setup.ledger()
        ? Optional.of(
            PreflightIssue.warns(
                SetupCode.PREVIOUS_SETUP_FOUND,
                "a cluster key exists without a configuration, so it was copied to this server or"
                    + " left behind",
                "rm " + KEY + " (unless you put it there for this setup)"))
        : Optional.empty();
  }
}
