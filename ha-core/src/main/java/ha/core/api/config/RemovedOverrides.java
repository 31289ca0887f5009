package ha.core.api.config;

import ha.core.api.view.ApiView;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The overrides of removed resources. They would apply to the next resource with the same name. */
final class RemovedOverrides {
  private RemovedOverrides() {}

  /**
   * The entries that lift them. A job lifts its own overrides. A VM that still has a record keeps
   * its overrides, because it is the same VM when it returns to the configuration.
   */
  static List<LedgerEntry> lift(Definitions next, String author, ApiView s) {
    Set<ResourceId> defined =
        next.resources().values().stream()
            .flatMap(resource -> resource.withParts().stream())
            .map(ResourceDefinition::id)
            .collect(Collectors.toSet());
    return s.record().overrides().stream()
        .filter(fact -> fact.job().isEmpty())
        .map(OverrideFact::override)
        .filter(override ->
            resource(override)
                .filter(id -> !defined.contains(id) && s.record().vm(id).isEmpty())
                .isPresent())
        .<LedgerEntry>map(override ->
            new LedgerEntry.OverrideLifted(
                s.at(), override.key(), author, "the resource was removed"))
        .toList();
  }

  /** A move or a restart expires, and a replica's mark must last as long as its data. */
  private static Optional<ResourceId> resource(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.TargetRole role -> Optional.of(role.resource());
      case OperatorOverride.Unmanaged unmanaged -> Optional.of(unmanaged.resource());
      case OperatorOverride _ -> Optional.empty();
    };
  }
}
