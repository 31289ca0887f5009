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
 * What an {@link Agreement} is made with.
 *
 * @param build this program
 * @param seed who takes part as long as the ledger holds no definitions
 * @param reader reads the electorate from definitions in the ledger
 * @param leases reads the lease from a configuration in the log; empty if the text is unreadable
 * @param unsafe for tests of the tests only; empty in production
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

  /** Without any unsafe switch. */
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
