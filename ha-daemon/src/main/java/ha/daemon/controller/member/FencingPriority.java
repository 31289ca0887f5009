package ha.daemon.controller.member;

import ha.daemon.controller.event.ControllerEffect;
import ha.daemon.controller.state.IndexedDefinitions;
import ha.membership.agreement.AgreementEvent;
import ha.model.ResourceId;
import java.util.Optional;

/** What runs here decides a fence race: one for each resource, and its priority. */
public final class FencingPriority {
  private long changes;
  private Optional<IndexedDefinitions> indexed = Optional.empty();
  private long said = -1;

  /** What is to be said if it is another one; asked now and then, not after each operation. */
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
    return Optional.of(new ControllerEffect.ForAgreement(new AgreementEvent.ClaimChanged(sum)));
  }
}
