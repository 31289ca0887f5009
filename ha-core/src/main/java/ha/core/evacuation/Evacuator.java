package ha.core.evacuation;

import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.core.api.status.EvacuationStatus;
import ha.core.api.view.ApiView;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.Decider;
import ha.model.MonoTime;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.definition.UplinkSettings;
import ha.model.hardware.HardwareSettings;
import ha.model.ledger.ClusterUplinks;
import java.util.List;

/**
 * Decides on the leader which VM to evacuate next. Only the timers are in memory. They restart with
 * each term and each configuration. Used by one thread.
 */
public final class Evacuator {
  private final Decider decider;
  private final Preview preview;
  private HealthTimers timers = new HealthTimers();
  private Term term = Term.NONE;
  private long revision;
  private EvacuationStatus status = EvacuationStatus.NONE;

  /** The preview of {@code hactl migrate}, which also checks the prerequisites on the target. */
  @FunctionalInterface
  public interface Preview {
    PlanSummary of(Order.MigrateOrder order) throws Refusal;
  }

  public Evacuator(Decider decider, Preview preview) {
    this.decider = decider.withoutWitnesses();
    this.preview = preview;
  }

  /** Whether the last check found an unreachable VM that is about to be migrated. */
  public boolean isUrgent() {
    return status.unreachable().stream().anyMatch(vm -> !vm.message().needsAction());
  }

  /** Returns the events for the core of the leader, whose view this must be. */
  public List<CoreEvent> check(ApiView view, MonoTime now) {
    if (!view.term().equals(term) || view.revision() != revision) {
      term = view.term();
      revision = view.revision();
      timers = new HealthTimers();
    }
    Definitions definitions = view.definitions().orElseThrow();
    HealthComparison health = HealthComparison.of(view, HardwareSettings.of(definitions));
    timers.observe(health, now);
    timers.observeUplinks(ClusterUplinks.of(view.record()), UplinkSettings.of(definitions));
    timers.observeDisks(new HangingDisks(view, definitions));
    EvacuationRound round = new EvacuationRound(view, health, timers, decider, preview);
    status = round.run(status);
    return List.of(
        new CoreEvent.EvacuationDecided(view.record(), round.entries()),
        new CoreEvent.AttributeSet(EvacuationStatus.ATTRIBUTE, status.write()));
  }
}
