package ha.agents.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of a unit (org.freedesktop.systemd1(5), "Unit Objects").
 *
 * @param ordered whether the unit has a pending job, such as a start or a stop
 * @param outdated whether its files have changed since systemd read them
 * @param after the units that start before it, and stop after it
 * @param enablement the {@code UnitFileState}, such as {@code enabled}
 * @param wantedBy the units that pull it in
 * @param invocation the ID of its latest run; empty if it has never run
 */
public record UnitState(
    String load,
    String active,
    String sub,
    String result,
    String statusText,
    boolean ordered,
    boolean outdated,
    List<String> after,
    String enablement,
    List<String> wantedBy,
    String invocation) {
  public UnitState {
    after = List.copyOf(after);
    wantedBy = List.copyOf(wantedBy);
  }

  /** Parses the output of {@code systemctl show}; empty if it is malformed. */
  public static Optional<UnitState> parse(String output) {
    Map<String, String> values = new TreeMap<>();
    output
        .lines()
        .filter(line -> line.indexOf('=') > 0)
        .forEach(line ->
            values.put(
                line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
    return values.containsKey("LoadState") && values.containsKey("ActiveState")
        ? Optional.of(
            new UnitState(
                values.getOrDefault("LoadState", ""),
                values.getOrDefault("ActiveState", ""),
                values.getOrDefault("SubState", ""),
                values.getOrDefault("Result", ""),
                values.getOrDefault("StatusText", ""),
                !values.getOrDefault("Job", "").isEmpty(),
                values.getOrDefault("NeedDaemonReload", "").equals("yes"),
                List.of(values.getOrDefault("After", "").split(" ")),
                values.getOrDefault("UnitFileState", ""),
                List.of(values.getOrDefault("WantedBy", "").split(" ")),
                values.getOrDefault("InvocationID", "")))
        : Optional.empty();
  }

  public boolean up() {
    return active.equals("active") || active.equals("reloading") || active.equals("refreshing");
  }

  /**
   * True during a state transition. This includes an inactive unit with a pending job, as in the
   * middle of a restart, or while it waits for its dependencies at boot.
   */
  boolean changing() {
    return active.equals("activating") || active.equals("deactivating") || (down() && ordered);
  }

  /**
   * True if the main process has exited unexpectedly. This state can last for several of the unit's
   * timeouts if other processes remain or a stop command hangs. It also covers the wait for an
   * automatic restart.
   */
  boolean dying() {
    return !ordered && (active.equals("deactivating") || sub.startsWith("auto-restart"));
  }

  boolean stopping() {
    return active.equals("deactivating");
  }

  /** True if the unit is not running. In the state "maintenance", systemd is cleaning it up. */
  boolean down() {
    return active.equals("inactive") || active.equals("failed") || active.equals("maintenance");
  }

  /** True if the unit starts at boot, through permanent or generated links. */
  public boolean enabled() {
    return enablement.equals("enabled") || enablement.equals("enabled-runtime");
  }

  /**
   * Services that start it through generated links, as Debian's {@code postgresql} does with {@code
   * postgresql@15-main}.
   */
  public List<String> startedBy() {
    return enablement.equals("enabled-runtime")
        ? wantedBy.stream().filter(unit -> unit.endsWith(".service")).toList()
        : List.of();
  }

  /** The state for messages, such as {@code failed (exit-code)}. */
  String words() {
    String why = result.isEmpty() || result.equals("success") ? sub : result;
    String status = statusText.isEmpty() ? "" : ", status: " + statusText;
    return active + (why.isEmpty() || why.equals(active) ? "" : " (" + why + ")") + status;
  }
}
