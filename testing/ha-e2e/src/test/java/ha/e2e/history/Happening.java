package ha.e2e.history;

import java.util.Locale;
import java.util.Optional;

/**
 * One line of a history.
 *
 * @param nanos on the clock that all processes of this machine share: {@code System.nanoTime()} is
 *     CLOCK_MONOTONIC on Linux
 * @param pid the process, or 0
 * @param resource the resource, or {@code -}
 */
public record Happening(
    long nanos, Kind kind, String node, String resource, long pid, String detail) {
  /** The event type. */
  public enum Kind {
    /** The kernel started the resource's process. */
    LAUNCHED,
    /** The resource is starting. From now on it is active and could cause damage. */
    START_BEGIN,
    /** The resource has locked its disk and serves clients. */
    START_END,
    STOP_BEGIN,
    /** The resource has released its disk and is inactive. */
    STOP_END,
    /** The resource found its disk already in use, which indicates a double start. */
    DOUBLED,
    OFF_BEGIN,
    /** All processes of the node are dead. */
    OFF_END,
    /** The node may not start anything until it has joined a term again. */
    DOUBT,
    /** The node has joined a term. */
    AGREED,
    /** A human-readable note about an action of the test. */
    NOTE
  }

  /** Creates an event that concerns a node and no particular resource. */
  public static Happening of(long nanos, Kind kind, String node, String detail) {
    return new Happening(nanos, kind, node, "-", 0, detail);
  }

  String line() {
    return String.join(
        " ",
        Long.toString(nanos),
        kind.name().toLowerCase(Locale.ROOT),
        node,
        resource,
        Long.toString(pid),
        detail.replace('\n', ' '));
  }

  /** Parses a line. Returns empty if the line is incomplete. */
  static Optional<Happening> parse(String line) {
    String[] parts = line.split(" ", 6);
    if (parts.length < 6) {
      return Optional.empty();
    }
    return Optional.of(
        new Happening(
            Long.parseLong(parts[0]),
            Kind.valueOf(parts[1].toUpperCase(Locale.ROOT)),
            parts[2],
            parts[3],
            Long.parseLong(parts[4]),
            parts[5]));
  }

  /** A human-readable line, with the time in milliseconds since {@code zeroNanos}. */
  String shown(long zeroNanos) {
    return String.format(
        "%9.1f ms  %-11s %-6s %s",
        (nanos - zeroNanos) / 1e6,
        kind.name().toLowerCase(Locale.ROOT),
        node,
        pid == 0 ? detail : resource + "/" + pid + " " + detail);
  }
}
