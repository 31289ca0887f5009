package ha.core.controller.member;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.ReplicaFitness;
import ha.membership.agreement.AgreementEvent;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Position;
import java.util.Optional;

/**
 * This node's weight in a fence race: the sum of 1 + priority over its active resources. The node
 * whose replicas have fewer {@linkplain ReplicaFitness#defects defects} always has more weight.
 */
public final class FencingPriority {
  /** More than any sum of priorities. */
  private static final long DEFECT = 1L << 44;

  private final NodeName self;
  private long changes;
  private Optional<IndexedDefinitions> indexed = Optional.empty();
  private Position position = Position.START;
  private int defects;
  private long resources;
  private Optional<Long> reported = Optional.empty();

  public FencingPriority(NodeName self) {
    this.self = self;
  }

  /** Returns an effect if the weight has changed. Called on ticks, not after each operation. */
  public Optional<ControllerEffect> changed(
      LocalNode local, Optional<IndexedDefinitions> indexed, ClusterRecord record) {
    if (!record.position().equals(position)) {
      position = record.position();
      defects = ReplicaFitness.defects(record, self);
    }
    if (reported.isEmpty() || !indexed.equals(this.indexed) || local.changes() != changes) {
      this.changes = local.changes();
      this.indexed = indexed;
      resources = 0;
      for (ResourceId resource : local.active()) {
        resources += 1 + indexed.map(d -> d.priorities().of(resource)).orElse(0L);
      }
    }
    long weight = resources - defects * DEFECT;
    if (reported.isPresent() && reported.get() == weight) {
      return Optional.empty();
    }
    reported = Optional.of(weight);
    return Optional.of(
        new ControllerEffect.ForAgreement(new AgreementEvent.FencePriorityChanged(weight)));
  }
}
