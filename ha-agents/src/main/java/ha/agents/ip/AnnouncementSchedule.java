package ha.agents.ip;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.Term;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Decides when a monitor announces a virtual IP again and checks for a duplicate. Thread-safe. */
final class AnnouncementSchedule {
  /** A switch port may drop packets this long after it comes up (spanning tree). */
  private static final Duration SETTLING = Duration.ofMinutes(1);

  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(5);
  private static final Duration LONG_INTERVAL = Duration.ofSeconds(30);

  private final MonoClock clock;
  private final Map<ResourceId, State> states = new ConcurrentHashMap<>();

  private record State(Term term, MonoTime first, MonoTime last, Optional<String> duplicate) {}

  AnnouncementSchedule(MonoClock clock) {
    this.clock = clock;
  }

  /** False after a membership change, during which neighbors may have learned another node. */
  boolean isAnnouncedIn(ResourceId resource, Term term) {
    State state = states.get(resource);
    return state != null && state.term().equals(term);
  }

  void announced(ResourceId resource, Term term) {
    MonoTime now = clock.now();
    states.put(resource, new State(term, now, now, duplicate(resource)));
  }

  boolean isDue(ResourceId resource) {
    State state = states.get(resource);
    if (state == null) {
      return false;
    }
    MonoTime now = clock.now();
    boolean often = state.duplicate().isPresent() || now.before(state.first().plus(SETTLING));
    return !now.before(state.last().plus(often ? SHORT_INTERVAL : LONG_INTERVAL));
  }

  void repeated(ResourceId resource, Optional<String> duplicate) {
    states.computeIfPresent(
        resource, (_, state) -> new State(state.term(), state.first(), clock.now(), duplicate));
  }

  /** The MAC address of another host that had the address at the last check. */
  Optional<String> duplicate(ResourceId resource) {
    return Optional.ofNullable(states.get(resource)).flatMap(State::duplicate);
  }

  void stopped(ResourceId resource) {
    states.remove(resource);
  }
}
