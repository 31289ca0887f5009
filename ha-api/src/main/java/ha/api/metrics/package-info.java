/**
 * Converts API responses to Prometheus metrics. The conversions are pure functions, so {@code had}
 * and {@code hactl} produce the same output.
 */
@NullMarked
package ha.api.metrics;

import org.jspecify.annotations.NullMarked;
