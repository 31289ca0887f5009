package ha.core.controller;

import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.Step;
import ha.core.controller.state.ControllerView;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Schedules a wake-up for the next time-based change: an override expires, a failure may expire, or
 * a date rule changes its result.
 */
final class RecheckTimer {
  private static final Duration RECHECK = Duration.ofSeconds(15);

  private Optional<Instant> set = Optional.empty();
  private Optional<TimedRules> rules = Optional.empty();

  /** The log position of the last scan. Empty if a new scan is needed. */
  private Optional<Position> seen = Optional.empty();

  /** Call this when the active configuration changes. */
  void configure(Optional<Definitions> definitions) {
    rules = definitions.map(TimedRules::of);
    seen = Optional.empty();
  }

  void fired() {
    set = Optional.empty();
    seen = Optional.empty();
  }

  void set(ControllerView view, Step step) {
    Optional<Position> position = Optional.of(view.record().position());
    if (seen.equals(position)) {
      return;
    }
    seen = position;
    Optional<Instant> next = next(view.record(), step.wall());
    boolean earlier = next.isPresent() && set.map(next.get()::isBefore).orElse(true);
    if (earlier) {
      set = next;
      step.add(new CoreEffect.WakeAt(next.get()));
    }
  }

  /** The earliest known expiry, or a periodic recheck while failures are recorded. */
  private Optional<Instant> next(ClusterRecord record, Instant now) {
    List<Instant> moments = new ArrayList<>();
    record.overrides().forEach(o -> o.override().expires().ifPresent(moments::add));
    record.failures().forEach(f -> f.retryAt().ifPresent(moments::add));
    rules.flatMap(r -> r.next(now)).ifPresent(moments::add);
    if (!record.failures().isEmpty()) {
      moments.add(now.plus(RECHECK));
    }
    return moments.stream().filter(now::isBefore).min(Instant::compareTo);
  }
}
