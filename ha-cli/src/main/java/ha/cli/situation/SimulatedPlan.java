package ha.cli.situation;

import ha.cli.CommandFailure;
import ha.model.plan.Plan;
import ha.model.snapshot.CannotRun;
import ha.policy.Scheduler;
import ha.policy.whatif.FailingStarts;
import ha.policy.whatif.Injection;
import java.util.List;

/**
 * The plan that a simulation has computed.
 *
 * @param facts the input, with the simulated events applied
 * @param assumptions one sentence for each assumption about unknown state
 */
record SimulatedPlan(SituationFacts facts, Plan plan, List<String> assumptions)
    implements SimulatedCase {
  SimulatedPlan {
    assumptions = List.copyOf(assumptions);
  }

  @Override
  public String name() {
    return facts.name();
  }

  /**
   * Applies the simulated events, and computes the plan.
   *
   * @throws CommandFailure if an event refers to an unknown name
   */
  static SimulatedPlan of(SituationFacts facts, List<Injection> injections) {
    return switch (facts.origin()) {
      case DEFINITIONS, CLUSTER -> new Assumptions(facts).with(injections);
      case PACEMAKER -> {
        SituationFacts then = facts.with(facts.imagined(facts.snapshot(), injections));
        yield new SimulatedPlan(
            then, Scheduler.decide(then.definitions(), then.snapshot(), then.at()), List.of());
      }
    };
  }

  /** The planned starts that will fail. */
  List<CannotRun> failingStarts() {
    return new FailingStarts(facts.definitions(), facts.snapshot(), plan).all();
  }
}
