/**
 * The scheduler (policy engine): a pure, deterministic function that computes a plan from the
 * configuration, a snapshot and the time.
 *
 * <p>Start with {@link ha.policy.Scheduler}, which lists the stages and their phases in order. Each
 * stage is a subpackage. Scores, placement and ordering have the meanings that Pacemaker's
 * documentation gives them.
 */
@NullMarked
package ha.policy;

import org.jspecify.annotations.NullMarked;
