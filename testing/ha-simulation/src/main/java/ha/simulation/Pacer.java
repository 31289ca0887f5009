package ha.simulation;

import ha.simulation.oracle.RunVerdict;
import ha.simulation.time.Timeline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Advances virtual time. Time stops at the first violation. */
record Pacer(Timeline timeline, RunVerdict verdict) {
  private static final Duration GLANCE = Duration.ofMillis(500);

  boolean isStopped() {
    return verdict.violation().isPresent();
  }

  void advance(Duration span) {
    long untilNanos = timeline.nowNanos() + span.toNanos();
    boolean more = true;
    while (more && !isStopped()) {
      more = timeline.advance(untilNanos);
    }
  }

  /** Advances until there is no problem, and returns the problem that remains at the limit. */
  Optional<String> await(Duration limit, Supplier<Optional<String>> problem) {
    Duration end = timeline.now().plus(limit);
    Optional<String> current;
    do {
      advance(GLANCE);
      current = problem.get();
    } while (current.isPresent() && !isStopped() && timeline.now().compareTo(end) < 0);
    return current;
  }

  /** Like {@link #await}, but reports a remaining problem as a liveness violation. */
  void require(Duration limit, String since, Supplier<Optional<String>> problem) {
    await(limit, problem)
        .filter(_ -> verdict.promisesRecovery())
        .ifPresent(text ->
            verdict.report("LIVENESS", limit.toSeconds() + " s after " + since + ": " + text));
  }
}
