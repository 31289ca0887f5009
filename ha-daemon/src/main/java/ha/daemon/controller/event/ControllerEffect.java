package ha.daemon.controller.event;

import ha.api.ProgressPage.ProgressEvent;
import ha.daemon.controller.plan.Decider;
import ha.daemon.controller.plan.PlanInputs;
import ha.daemon.controller.plan.PreparedPlan;
import ha.membership.agreement.AgreementEvent;
import java.util.function.Supplier;

/** What a controller wants done: by the node, or by other parts of the core. */
public sealed interface ControllerEffect
    permits CoreEffect.OfController, ControllerEffect.ForOtherParts {
  /** What never leaves the core. */
  sealed interface ForOtherParts extends ControllerEffect {}

  /**
   * For this node's agreement. To an {@code Append} {@link ControllerEvent.AppendEnded} follows
   * under its token.
   */
  record ForAgreement(AgreementEvent event) implements ForOtherParts {}

  /**
   * Make a plan, on another thread, where its inputs are put together, too; {@link
   * CoreEvent.Decided} follows under the number.
   */
  record Decide(long number, Supplier<PlanInputs> inputs) implements ForOtherParts {
    public PreparedPlan answer(Decider decider) {
      return new PreparedPlan(inputs.get().decide(decider.withoutWitnesses()));
    }
  }

  /** Something happened that people who wait would like to see. */
  record Progress(ProgressEvent event) implements ForOtherParts {}

  /** Everything here has stopped: say goodbye and exit. */
  record Leave() implements ForOtherParts {}
}
