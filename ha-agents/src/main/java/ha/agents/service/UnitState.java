package ha.agents.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What systemd says of a unit (org.freedesktop.systemd1(5), "Unit Objects").
 *
 * @param ordered whether somebody has ordered that it starts or stops, and that is under way
 * @param outdated its files have changed since systemd read them
 * @param after units that start before it, and stop after it
 * @param enablement whether links start it with others, and how lasting these are
 * @param wantedBy the others
 * @param invocation systemd's name for its latest run; empty if there was none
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

  /** Reads the output of {@code systemctl show}; empty if it is none. */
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
   * On its way from one state to another. One that is down and ordered to start is too: between the
   * stop and the start of a restart, or at boot, before what it waits for is there.
   */
  boolean changing() {
    return active.equals("activating") || active.equals("deactivating") || (down() && ordered);
  }

  /**
   * Its main process has ended by itself. While others of its processes are left, or a command for
   * its stop does not end, that takes as long as the unit's own timeouts, several in a row; one
   * that systemd restarts by itself waits for that.
   */
  boolean dying() {
    return !ordered && (active.equals("deactivating") || sub.startsWith("auto-restart"));
  }

  boolean stopping() {
    return active.equals("deactivating");
  }

  /** Known to be down; in maintenance systemd tidies up after it. */
  boolean down() {
    return active.equals("inactive") || active.equals("failed") || active.equals("maintenance");
  }

  /** Whether something starts it at boot: for good, or by links that are made anew each time. */
  public boolean enabled() {
    return enablement.equals("enabled") || enablement.equals("enabled-runtime");
  }

  /**
   * Services that start it by such links, as Debian's {@code postgresql} does with {@code
   * postgresql@15-main}.
   */
  public List<String> startedBy() {
    return enablement.equals("enabled-runtime")
        ? wantedBy.stream().filter(unit -> unit.endsWith(".service")).toList()
        : List.of();
  }

  /** For people: {@code failed (exit-code)}. */
  String words() {
    String why = result.isEmpty() || result.equals("success") ? sub : result;
    String status = statusText.isEmpty() ? "" : ", status: " + statusText;
    return active + (why.isEmpty() || why.equals(active) ? "" : " (" + why + ")") + status;
  }
}
