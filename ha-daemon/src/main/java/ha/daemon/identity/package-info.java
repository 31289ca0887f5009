/**
 * The evidence that fence devices control the power of the right node, and the rules for using
 * them. A device of another server would confirm a fence while the node keeps running.
 */
@NullMarked
package ha.daemon.identity;

import org.jspecify.annotations.NullMarked;
