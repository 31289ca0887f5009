/** Jobs, which change several nodes in steps, as they are stored in the cluster state. */
@NullMarked
package ha.model.job;

import org.jspecify.annotations.NullMarked;
