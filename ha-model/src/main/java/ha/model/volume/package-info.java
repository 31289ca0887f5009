/** The replicated volumes that the cluster has created, as they are stored in the cluster state. */
@NullMarked
package ha.model.volume;

import org.jspecify.annotations.NullMarked;
