/**
 * Derives a resource's state on a node from its operation history. The scheduler, the leader and
 * the status all use this one interpretation.
 *
 * <p>An unknown result never means "stopped". The configured reaction to a failure ({@code
 * on-fail}, {@code failure-timeout}) is applied by the scheduler and not here.
 */
@NullMarked
package ha.model.history;

import org.jspecify.annotations.NullMarked;
