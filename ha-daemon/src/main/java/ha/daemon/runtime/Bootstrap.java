package ha.daemon.runtime;

import ha.api.Product;
import ha.core.NodeCore;
import ha.core.api.ApiHandler;
import ha.daemon.runtime.config.ConfigLoader;
import ha.membership.agreement.AgreementConfig;
import ha.membership.agreement.Build;
import ha.membership.ledger.Electorate;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.PersistentState;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.RestoredStorage;
import ha.model.system.TextFile;
import ha.model.system.TextFile.NotText;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.ReadResult;
import ha.model.yaml.syntax.Finding;
import ha.policy.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The daemon's startup configuration. It comes from the replicated log, or from the cluster file if
 * the log has none.
 *
 * @param yaml the configuration text
 * @param fromFile true if it is not in the log yet
 */
public record Bootstrap(
    String yaml, Definitions definitions, boolean fromFile, RestoredStorage storage) {
  /** System property that caps the cluster format, so that a downgrade stays possible. */
  private static final String FORMAT = "ha.format";

  /**
   * Reads the configuration.
   *
   * @throws StartupException if it is missing or invalid
   */
  static Bootstrap read(NodeConfig config, PersistentState stored) throws StartupException {
    requireSupportedFormat(System.getProperty(FORMAT, String.valueOf(Build.NEWEST)));
    Optional<String> recorded = stored.definitions();
    if (recorded.isPresent()) {
      return of(recorded.get(), "stored configuration", false, RestoredStorage.NONE);
    }
    try {
      return of(
          TextFile.read(config.clusterFile()),
          config.clusterFile().toString(),
          true,
          restored(config));
    } catch (NotText e) {
      throw erroneous(List.of(Finding.of(config.clusterFile().toString(), e)));
    } catch (IOException e) {
      throw new StartupException(
          "cannot read the cluster file "
              + config.clusterFile()
              + " ("
              + e.getClass().getSimpleName()
              + "); it is needed because this node has no stored configuration yet");
    }
  }

  /** Ignoring the option would raise the format, which its user wants to prevent. */
  static void requireSupportedFormat(String limit) throws StartupException {
    if (!limit.matches("[1-9]\\d{0,3}") || Integer.parseInt(limit) < Build.OLDEST) {
      throw new StartupException(
          "-D%s=%s is not possible, because this version runs only in the formats %d to %d; correct or remove the option in /etc/default/had"
              .formatted(FORMAT, limit, Build.OLDEST, Build.NEWEST));
    }
  }

  private static RestoredStorage restored(NodeConfig config) throws StartupException {
    Path file = config.stateDirectory().resolve(RestoredStorage.FILE);
    try {
      return Files.notExists(file)
          ? RestoredStorage.NONE
          : Json.read(Files.readAllBytes(file), RestoredStorage.class);
    } catch (IOException | IllegalArgumentException e) {
      throw new StartupException(
          "cannot read the restored volume records in "
              + file
              + " ("
              + e.getMessage()
              + "); delete the directory 'ledger' beside that file, and repeat 'hactl node"
              + " restore'");
    }
  }

  private static Bootstrap of(String yaml, String label, boolean fromFile, RestoredStorage storage)
      throws StartupException {
    ReadResult read =
        fromFile ? ConfigLoader.read(label, yaml) : ConfigLoader.readRecorded(label, yaml);
    if (read.definitions().isEmpty()) {
      throw erroneous(read.findings());
    }
    ConfigLoader.prepare(yaml);
    return new Bootstrap(yaml, read.definitions().get(), fromFile, storage);
  }

  private static StartupException erroneous(List<Finding> findings) {
    return new StartupException(
        "the configuration has errors:\n"
            + findings.stream().map(Finding::toString).collect(Collectors.joining("\n")));
  }

  /** The agreement's initial settings, used until the log provides others. */
  public static AgreementConfig agreement(NodeName node, Definitions definitions) {
    return AgreementConfig.of(
        node,
        Build.of(Product.version()).limitedTo(Integer.getInteger(FORMAT, Build.NEWEST)),
        definitions.cluster(),
        Electorate.of(definitions),
        ConfigLoader::electorate,
        ConfigLoader::lease);
  }

  /** Creates the core from this configuration and the stored state. */
  NodeCore core(NodeName node, LedgerStore store, ApiHandler api, MonoTime now, Instant wall) {
    return new NodeCore(
        agreement(node, definitions),
        store.incarnation(),
        store.durable(),
        Scheduler::decide,
        ConfigLoader::recorded,
        api,
        new NodeCore.Seed(fromFile ? yaml : "", "root@" + node, storage),
        now,
        wall);
  }

  /** Checks that the node is configured, and is a witness if it was started as one. */
  void checkName(NodeName node, boolean witness) throws StartupException {
    if (!definitions.nodes().containsKey(node)) {
      throw new StartupException(
          "this node is called "
              + node
              + ", but the configuration lists only "
              + definitions.nodes().keySet()
              + "; for a new node, replace cluster.yaml with the output of 'hactl config show' on a"
              + " member; otherwise correct 'node' in had.yaml");
    }
    if (witness && !definitions.witnesses().contains(node)) {
      throw new StartupException(
          "the configuration does not list "
              + node
              + " as a witness; set 'kind: witness' for that node, or start the daemon without"
              + " --witness");
    }
  }
}
