package ha.simulation.oracle;

import java.time.Duration;

/**
 * A violation of a safety or liveness rule.
 *
 * @param at since the simulation began
 */
public record Violation(String rule, String text, Duration at) {
  @Override
  public String toString() {
    return rule + " at " + at.toMillis() / 1000.0 + " s: " + text;
  }
}
