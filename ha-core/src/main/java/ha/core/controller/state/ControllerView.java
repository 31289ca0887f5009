package ha.core.controller.state;

import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.util.Optional;

/** The cluster state and its parsed active configuration. */
public record ControllerView(
    ClusterRecord record, Optional<IndexedDefinitions> indexed, FormerConfigurations former) {
  public boolean isConfigured() {
    return indexed.isPresent();
  }

  public Optional<Definitions> configuration() {
    return indexed.map(IndexedDefinitions::definitions);
  }

  public Definitions definitions() {
    return indexed.orElseThrow().definitions();
  }
}
