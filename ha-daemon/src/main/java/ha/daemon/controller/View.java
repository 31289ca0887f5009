package ha.daemon.controller;

import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.util.Optional;

/** The record, and the definitions in force as it holds them. */
record View(ClusterRecord record, Optional<IndexedDefinitions> indexed) {
  boolean isDefined() {
    return indexed.isPresent();
  }

  Optional<Definitions> defined() {
    return indexed.map(IndexedDefinitions::definitions);
  }

  Definitions definitions() {
    return indexed.orElseThrow().definitions();
  }
}
