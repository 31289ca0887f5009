/**
 * The controller's state for nodes, resources and failures. The leader and the members share these
 * types.
 */
@NullMarked
package ha.core.controller.state;

import org.jspecify.annotations.NullMarked;
