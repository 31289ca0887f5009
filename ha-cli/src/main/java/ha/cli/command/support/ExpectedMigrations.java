package ha.cli.command.support;

import ha.api.Endpoints;
import ha.api.MigrationBaseline;
import ha.api.MigrationBaseline.MigrationResult;
import ha.api.PlanSummary;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.plan.Decision;
import java.util.List;
import java.util.Optional;

/** The live migrations that a preview has announced. */
public record ExpectedMigrations(Optional<MigrationBaseline> baseline) {
  static final ExpectedMigrations NONE = new ExpectedMigrations(Optional.empty());

  /** Call this before the request is sent. A failed query does not prevent it. */
  static ExpectedMigrations of(PlanSummary plan, Session session) {
    List<ResourceId> resources =
        plan.steps().stream()
            .filter(step -> step.action().equals(Spelling.of(Decision.Kind.MIGRATE)))
            .map(step -> new ResourceId(step.subject()))
            .toList();
    try {
      return resources.isEmpty()
          ? NONE
          : new ExpectedMigrations(
              Optional.of(
                  session
                      .ask(
                          Endpoints.CHECK_MIGRATIONS,
                          new MigrationBaseline(resources, Optional.empty(), List.of()))
                      .baseline()));
    } catch (CommandFailure e) {
      return NONE;
    }
  }

  /** Fails if a resource was stopped in the meantime, even if the request has reached its goal. */
  Verdict check(Verdict verdict, Session session) {
    Optional<MigrationResult> result =
        baseline
            .map(before -> session.ask(Endpoints.CHECK_MIGRATIONS, before))
            .filter(found -> !found.interruptions().isEmpty());
    if (result.isEmpty()) {
      return verdict;
    }
    String text = String.join("; ", result.get().interruptions());
    return new Verdict(false, text + "; " + verdict.text(), verdict.causes());
  }
}
