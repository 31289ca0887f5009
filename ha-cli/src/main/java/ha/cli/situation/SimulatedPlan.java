package ha.cli.situation;

import ha.cli.CommandFailure;
import ha.model.plan.Plan;
import ha.model.snapshot.CannotRun;
import ha.policy.Scheduler;
import ha.policy.whatif.FailingStarts;
import ha.policy.whatif.Injection;
import java.util.List;

/**
 * What would be done in a situation.
 *
 * @param facts with all that is imagined
 * @param assumptions what nobody knows and was taken to be so, one sentence each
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
   * Decides for a situation with something imagined.
   *
   * @throws CommandFailure if that speaks of something that is not there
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
