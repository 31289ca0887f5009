package ha.simulation.world;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** How agents of one machine misbehave, each until a moment. */
public final class Trouble {
  /** Ways to misbehave. */
  public enum Kind {
    START_FAILS,
    START_HALF_DONE,
    START_HANGS,
    /** The service dies shortly after each start. */
    CRASHES,
    STOP_FAILS,
    /** The stop fails even if the service is not running. */
    STOP_ALWAYS_FAILS,
    STOP_HANGS,
    /** What was stopped is in use for so long yet; the agent waits for that. */
    DEVICE_HELD,
    LOOK_UNKNOWN,
    LOOK_HANGS,
    MIGRATION_FAILS,
    /** Every migration fails, and the VM stays on the source. */
    UNMIGRATABLE,
    /** Each DRBD command takes up to 25 s. */
    SLOW_TOOLS,
    FAN_FAILS,
    SLOW
  }

  private record Span(String resource, long untilNanos) {}

  private final Map<Kind, Span> spans = new EnumMap<>(Kind.class);

  /** {@code resource} empty: all. */
  public void set(Kind kind, String resource, long untilNanos) {
    spans.put(kind, new Span(resource, untilNanos));
  }

  /** Ends all of it. */
  public void clear() {
    spans.clear();
  }

  boolean has(Kind kind, String resource, long nowNanos) {
    return !left(kind, resource, nowNanos).isZero();
  }

  /** For how long it still goes on; zero if it does not. */
  Duration left(Kind kind, String resource, long nowNanos) {
    Span span = spans.get(kind);
    if (span == null || (!span.resource().isEmpty() && !span.resource().equals(resource))) {
      return Duration.ZERO;
    }
    return Duration.ofNanos(Math.max(0, span.untilNanos() - nowNanos));
  }
}
