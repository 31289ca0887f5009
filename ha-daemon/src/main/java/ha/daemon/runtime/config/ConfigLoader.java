package ha.daemon.runtime.config;

import ha.agents.DefaultTimeouts;
import ha.agents.guest.VmFindings;
import ha.membership.ledger.Electorate;
import ha.model.definition.Definitions;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.AgentCatalog;
import ha.policy.options.QuartzCron;
import java.time.Duration;
import java.util.Optional;

/** Parses configurations consistently for the whole daemon. */
public final class ConfigLoader {
  private static final YamlReader READER = new YamlReader(new QuartzCron());
  private static final DefaultTimeouts TIMES = new DefaultTimeouts();

  private static final TextCache<Optional<Definitions>> RECORDED =
      new TextCache<>(yaml -> readRecorded("cluster.yaml", yaml).definitions(), 1 << 20);

  /** The parts of a configuration that the agreement protocol needs before it is committed. */
  private record Voting(Electorate electorate, Duration lease) {
    static Voting of(Definitions definitions) {
      return new Voting(Electorate.of(definitions), definitions.cluster().lease());
    }
  }

  /** The values are small, and the log keeps the texts since its last snapshot anyway. */
  private static final TextCache<Optional<Voting>> VOTING =
      new TextCache<>(yaml -> recorded(yaml).map(Voting::of), YamlReader.LONGEST);

  private ConfigLoader() {}

  public static ReadResult read(String label, String yaml) {
    return timed(READER.read(label, yaml));
  }

  /** Parses a configuration that is to be applied, and checks it against this node's agents. */
  public static ReadResult read(String label, String yaml, AgentCatalog agents) {
    return timed(VmFindings.addedTo(READER.knowing(agents).read(label, yaml), yaml));
  }

  private static ReadResult timed(ReadResult read) {
    return new ReadResult(read.definitions().map(TIMES::in), read.findings());
  }

  /**
   * Parses a configuration from the log leniently. An older daemon may have accepted it with fewer
   * checks, and it must stay usable.
   */
  public static Optional<Definitions> recorded(String yaml) {
    return RECORDED.of(yaml);
  }

  /** The electorate of a configuration that is in the log. */
  public static Optional<Electorate> electorate(String yaml) {
    return VOTING.of(yaml).map(Voting::electorate);
  }

  /** The lease of a configuration that is in the log. */
  public static Optional<Duration> lease(String yaml) {
    return VOTING.of(yaml).map(Voting::lease);
  }

  /**
   * Parses and caches a configuration before it enters the log, so that the heartbeat thread does
   * not have to parse it.
   */
  public static void prepare(String yaml) {
    Optional<Definitions> _ = recorded(yaml);
    Optional<Electorate> _ = electorate(yaml);
  }

  static boolean isPrepared(String yaml) {
    return RECORDED.known(yaml).isPresent() && VOTING.known(yaml).isPresent();
  }

  public static ReadResult readRecorded(String label, String yaml) {
    return timed(READER.lenient().read(label, yaml));
  }
}
