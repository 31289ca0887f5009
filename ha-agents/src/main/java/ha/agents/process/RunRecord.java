package ha.agents.process;

import ha.agents.command.Signals;
import java.util.Map;

/**
 * The data needed to identify and stop a program, even without its configuration.
 *
 * @param mark a random value for each start, in the environment of the program and its children
 * @param bootId the boot ID at the start
 * @param pid zero if the program is about to start
 * @param startTicks the start time in clock ticks since boot; detects a reused PID
 * @param stopSignal the signal for a graceful stop
 */
record RunRecord(String mark, String bootId, long pid, long startTicks, int stopSignal) {
  /** Variable of the environment that carries the mark. */
  static final String MARK = "HA_PROCESS_MARK";

  /** A copy with the identity of the started process. */
  RunRecord running(long actualPid, long actualStart) {
    return new RunRecord(mark, bootId, actualPid, actualStart, stopSignal);
  }

  String text() {
    return "mark=%s%nboot=%s%npid=%d%nstart=%d%nstop-signal=%d%nend%n"
        .formatted(mark, bootId, pid, startTicks, stopSignal);
  }

  /**
   * Reads what {@link #text} wrote.
   *
   * @throws IllegalArgumentException if it is incomplete
   */
  static RunRecord parse(String text) {
    Map<String, String> values = new java.util.TreeMap<>();
    text.lines().forEach(line -> take(line, values));
    if (!values.containsKey("end")) {
      throw new IllegalArgumentException("the file is truncated");
    }
    return new RunRecord(
        values.getOrDefault("mark", ""),
        values.getOrDefault("boot", ""),
        Long.parseLong(values.getOrDefault("pid", "")),
        Long.parseLong(values.getOrDefault("start", "")),
        Integer.parseInt(values.getOrDefault("stop-signal", Integer.toString(Signals.TERM))));
  }

  private static void take(String line, Map<String, String> values) {
    int equals = line.indexOf('=');
    values.put(
        equals < 0 ? line : line.substring(0, equals),
        equals < 0 ? "" : line.substring(equals + 1));
  }
}
