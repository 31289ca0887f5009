/**
 * The part of the controller that runs only on the leader. It requests plans, executes them and
 * fences nodes.
 */
@NullMarked
package ha.core.controller.leader;

import org.jspecify.annotations.NullMarked;
