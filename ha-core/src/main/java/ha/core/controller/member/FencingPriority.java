package ha.core.controller.member;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.state.IndexedDefinitions;
import ha.membership.agreement.AgreementEvent;
import ha.model.ResourceId;
import java.util.Optional;

/** This node's weight in a fence race: the sum of 1 + priority over its active resources. */
public final class FencingPriority {
  private long changes;
  private Optional<IndexedDefinitions> indexed = Optional.empty();
  private long said = -1;

  /** Returns an effect if the weight has changed. Called on ticks, not after each operation. */
  public Optional<ControllerEffect> changed(LocalNode local, Optional<IndexedDefinitions> indexed) {
    if (said >= 0 && indexed.equals(this.indexed) && local.changes() == changes) {
      return Optional.empty();
    }
    this.changes = local.changes();
    this.indexed = indexed;
    long sum = 0;
    for (ResourceId resource : local.active()) {
      sum += 1 + indexed.map(d -> d.priorities().of(resource)).orElse(0L);
    }
    if (sum == said) {
      return Optional.empty();
    }
    said = sum;
    return Optional.of(
        new ControllerEffect.ForAgreement(new AgreementEvent.FencePriorityChanged(sum)));
  }
}
