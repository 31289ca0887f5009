/** Builds the cluster status, its problems and the values of the metrics. */
@NullMarked
package ha.core.api.status;

import org.jspecify.annotations.NullMarked;
