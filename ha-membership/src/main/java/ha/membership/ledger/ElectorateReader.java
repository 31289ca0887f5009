package ha.membership.ledger;

import java.util.Optional;

/** Extracts the electorate from a configuration. Must be a pure function. */
@FunctionalInterface
public interface ElectorateReader {
  /** Returns the configured electorate, or empty to keep the previous one. */
  Optional<Electorate> read(String definitionsYaml);
}
