package ha.core.controller.event;

import ha.api.ProgressPage.ProgressEvent;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.plan.PreparedPlan;
import ha.membership.agreement.AgreementEvent;
import java.util.function.Supplier;

/** An output of the controller, executed by the runtime or another part of the core. */
public sealed interface ControllerEffect
    permits CoreEffect.OfController, ControllerEffect.Internal {
  /** An effect that is handled inside the core. */
  sealed interface Internal extends ControllerEffect {}

  /**
   * An event for this node's agreement. An {@code Append} is answered by {@link
   * ControllerEvent.AppendEnded} with the same token.
   */
  record ForAgreement(AgreementEvent event) implements Internal {}

  /**
   * Builds the inputs and computes a plan on another thread. Answered by {@link CoreEvent.Decided}
   * with the same number.
   */
  record Decide(long number, Supplier<PlanInputs> inputs) implements Internal {
    public PreparedPlan answer(Decider decider) {
      return new PreparedPlan(inputs.get().decide(decider.withoutWitnesses()));
    }
  }

  /** A progress event for waiting clients. */
  record Progress(ProgressEvent event) implements Internal {}

  /** All local resources have stopped. Announces a clean shutdown and exits. */
  record Leave() implements Internal {}
}
