package ha.model.definition;

import ha.model.definition.OptionNames.Cluster;
import java.util.Optional;

/**
 * The cluster options for the transfer of a libvirt VM's memory. They are not resource parameters,
 * so a change restarts no VM. Values with a rule are ignored.
 *
 * @param privateNetwork an address with a prefix length, as validated by the configuration reader
 * @param bandwidth the limit for one migration, in MiB/s
 */
public record MigrationSettings(Optional<String> privateNetwork, Optional<Integer> bandwidth) {
  public static final MigrationSettings DEFAULT =
      new MigrationSettings(Optional.empty(), Optional.empty());

  public static MigrationSettings of(Definitions definitions) {
    return new MigrationSettings(
        option(definitions, Cluster.PRIVATE_MIGRATION_NETWORK),
        option(definitions, Cluster.MIGRATION_BANDWIDTH).map(Integer::valueOf));
  }

  private static Optional<String> option(Definitions definitions, String name) {
    return AttributeSet.withoutRule(definitions.clusterOptions(), name);
  }
}
