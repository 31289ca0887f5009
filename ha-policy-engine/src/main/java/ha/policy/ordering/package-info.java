/**
 * Scheduler stage 4: orders the actions, and determines which are required, which are blocked, and
 * which moves can be live migrations.
 */
@NullMarked
package ha.policy.ordering;

import org.jspecify.annotations.NullMarked;
