package ha.simulation.oracle;

import java.util.Locale;

/**
 * The only reasons for which the oracle excuses a violation. Each is a limit that the manual states
 * in {@code docs/concepts/limits.md}.
 */
public enum Limit {
  /** An administrator confirmed that a running node is off. */
  FALSE_CONFIRMATION,
  /** Somebody started a resource without the cluster. */
  MANUAL_START,
  /** A BMC took longer to cut the power than {@code fence-delay} allows for. */
  SLOW_BMC,
  /** A node with restored state has forgotten its promises and its newest log entries. */
  RESTORED_STATE,
  /** A node with a restored last-man record could reach neither its peer nor the peer's BMC. */
  RESTORED_LAST_MAN,
  /** A node powered another on before it learned that the other is to stay off. */
  UNINFORMED_POWER_ON,
  /** A new leader fenced a node again whose fence the former leader could not record. */
  REPEATED_FENCE,
  /** A start was on its way when a resource that it depends on failed. */
  START_UNDER_WAY,
  /** A resource is not monitored during maintenance, so it counts as running. */
  UNMONITORED_DEPENDENCY;

  /** The name of its counter in the totals. */
  public String counter() {
    return "limit " + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
