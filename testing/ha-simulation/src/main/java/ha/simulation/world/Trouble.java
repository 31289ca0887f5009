package ha.simulation.world;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** The temporary faults of the agents on one host. */
public final class Trouble {
  /** Ways to misbehave. */
  public enum Kind {
    START_FAILS,
    START_HALF_DONE,
    START_HANGS,
    /** A start succeeds, but not before the fault has ended. */
    START_WAITS,
    /** The service dies shortly after each start. */
    CRASHES,
    STOP_FAILS,
    /** The stop fails even if the service is not running. */
    STOP_ALWAYS_FAILS,
    STOP_HANGS,
    /** A stopped resource's device stays in use for a while, and the agent waits for it. */
    DEVICE_HELD,
    LOOK_UNKNOWN,
    LOOK_HANGS,
    MIGRATION_FAILS,
    /** Every migration fails, and the VM stays on the source. */
    UNMIGRATABLE,
    /** QEMU flushes its disk for the switchover, so it cannot abort while the volume is frozen. */
    SWITCHOVER_HANGS,
    /** Each DRBD command takes up to 25 s. */
    SLOW_TOOLS,
    FAN_FAILS,
    /** The bridge of the VMs has no uplink. */
    UPLINK_LOST,
    SLOW
  }

  private record Span(String resource, long untilNanos) {}

  private final Map<Kind, Span> spans = new EnumMap<>(Kind.class);

  /** Activates a fault. An empty {@code resource} means all resources. */
  public void set(Kind kind, String resource, long untilNanos) {
    spans.put(kind, new Span(resource, untilNanos));
  }

  public void clear() {
    spans.clear();
  }

  boolean has(Kind kind, String resource, long nowNanos) {
    return !left(kind, resource, nowNanos).isZero();
  }

  /** The remaining duration of the fault; zero if it is not active. */
  Duration left(Kind kind, String resource, long nowNanos) {
    Span span = spans.get(kind);
    if (span == null || (!span.resource().isEmpty() && !span.resource().equals(resource))) {
      return Duration.ZERO;
    }
    return Duration.ofNanos(Math.max(0, span.untilNanos() - nowNanos));
  }
}
