/** Predicts the result of losing nodes, for the what-if request and for the failover check. */
@NullMarked
package ha.core.api.whatif;

import org.jspecify.annotations.NullMarked;
