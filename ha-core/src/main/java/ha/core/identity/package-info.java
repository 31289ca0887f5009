/**
 * Tracks the evidence that each fence device controls the right node, and decides which devices may
 * be used. A device that points to another server would confirm a power-off while the node keeps
 * running.
 */
@NullMarked
package ha.core.identity;

import org.jspecify.annotations.NullMarked;
