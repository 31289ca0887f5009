package ha.membership.agreement;

import ha.membership.ledger.Electorate;
import ha.membership.ledger.ElectorateReader;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.ClusterSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The parameters of an {@link Agreement}.
 *
 * @param build the version of this daemon
 * @param seed the electorate to use until the log contains a configuration
 * @param reader reads the electorate from a configuration in the log
 * @param leases reads the lease from a configuration in the log; empty if the text is unreadable
 * @param unsafe safety rules that the simulator disables; empty in production
 */
public record AgreementConfig(
    NodeName self,
    Build build,
    ClusterSettings settings,
    Electorate seed,
    ElectorateReader reader,
    Function<String, Optional<Duration>> leases,
    Set<Unsafe> unsafe) {
  public AgreementConfig {
    unsafe = Collections.unmodifiableSet(new TreeSet<>(unsafe));
    if (!seed.nodes().containsKey(self)) {
      throw new IllegalArgumentException(
          "node "
              + self
              + " is not one of the configured nodes: "
              + Phrases.list(seed.nodes().keySet()));
    }
  }

  /** Creates a configuration with all safety rules enabled. */
  public static AgreementConfig of(
      NodeName self,
      Build build,
      ClusterSettings settings,
      Electorate seed,
      ElectorateReader reader,
      Function<String, Optional<Duration>> leases) {
    return new AgreementConfig(
        self, build, settings, seed, reader, leases, EnumSet.noneOf(Unsafe.class));
  }
}
