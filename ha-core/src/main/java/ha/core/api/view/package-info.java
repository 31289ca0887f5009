/** The immutable view of the cluster from which API requests are answered. */
@NullMarked
package ha.core.api.view;

import org.jspecify.annotations.NullMarked;
