package ha.cli.input;

import ha.agents.guest.VmFindings;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.message.Code;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.AgentCatalog;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.Finding.Severity;
import ha.model.yaml.syntax.FindingCode;
import ha.pacemaker.cib.FileFormat;
import ha.policy.options.QuartzCron;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Checks a cluster configuration or a node's configuration file without a daemon. Parameters are
 * checked only for the agents that this host has.
 *
 * @param findings the errors and warnings
 * @param definitions the parsed cluster configuration, if it is usable
 */
public record OfflineCheck(List<Finding> findings, Optional<Definitions> definitions) {
  private static final Path OWN = Path.of(NodeConfig.USUAL_FILE);
  private static final Set<Code> ABOUT_PARAMETERS =
      Set.of(
          FindingCode.CONFIG_UNKNOWN_PARAMETER.code(),
          FindingCode.CONFIG_MISSING_PARAMETER.code(),
          FindingCode.FENCE_DEVICE_INVALID.code());

  public static OfflineCheck of(DefinitionsFile file) {
    if (FileFormat.of(file.text()).equals(Optional.of(FileFormat.NODE_CONFIG))) {
      return new OfflineCheck(
          NodeConfigReader.findings(file.label(), file.text(), machine(file)), Optional.empty());
    }
    Optional<AgentCatalog> agents = ServiceLoader.load(AgentCatalog.class).findFirst();
    YamlReader plain = new YamlReader(new QuartzCron());
    YamlReader reader = agents.map(plain::knowing).orElse(plain);
    ReadResult read = VmFindings.addedTo(reader.read(file.label(), file.text()), file.text());
    List<Finding> all = new ArrayList<>(read.findings());
    read.definitions().ifPresent(d -> all.addAll(FenceFindings.of(d, directory(file))));
    return new OfflineCheck(all, read.definitions());
  }

  /**
   * Checks the cluster's current configuration. It skips agents and secret files, which the daemons
   * check on their own hosts.
   */
  public static List<Finding> ofActive(Revision revision) {
    ReadResult read =
        new YamlReader(new QuartzCron())
            .lenient()
            .read(Revision.label(revision.number()), revision.yaml());
    List<Finding> all = new ArrayList<>(read.findings());
    read.definitions().map(d -> VmFindings.of(d, revision.yaml())).ifPresent(all::addAll);
    read.definitions().map(FenceFindings::sharedPower).ifPresent(all::addAll);
    return all;
  }

  /**
   * Finds the parameter errors that the daemon did not report, because it runs no agent to validate
   * a configuration. They are only warnings, because the agents on the nodes may differ from those
   * on this host.
   */
  public List<Finding> parameterWarnings(List<Finding> reported) {
    if (definitions.isEmpty()) {
      return List.of();
    }
    return findings.stream()
        .filter(f -> f.code().filter(ABOUT_PARAMETERS::contains).isPresent())
        .filter(f -> !reported.contains(f))
        .map(f ->
            new Finding(
                Severity.WARNING, f.position(), f.message(), f.expected(), f.fix(), f.code()))
        .toList();
  }

  /** The local host name, but only for the standard path. Other files may be for another host. */
  private static Optional<HostName> machine(DefinitionsFile file) {
    boolean own = Path.of(file.label()).toAbsolutePath().normalize().equals(OWN);
    return own ? HostName.read() : Optional.empty();
  }

  /** The base directory of relative file names in the configuration. */
  private static Path directory(DefinitionsFile file) {
    return file.label().startsWith("<")
        ? Path.of("").toAbsolutePath()
        : Path.of(file.label()).toAbsolutePath().resolveSibling(".").normalize();
  }
}
