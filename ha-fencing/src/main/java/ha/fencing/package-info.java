/**
 * Fences a node by trying its fence levels in order, and confirms that the node is off.
 *
 * <p>{@link ha.fencing.FenceMachine} is the deterministic state machine. {@link ha.fencing.Fencer}
 * is the entry point and executes its effects on real devices. {@link ha.fencing.FenceStage} lists
 * the stages of a fencing attempt.
 */
@NullMarked
package ha.fencing;

import org.jspecify.annotations.NullMarked;
