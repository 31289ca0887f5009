/**
 * Computes the adaptive failure detection timeout from past heartbeat gaps, within the configured
 * bounds. The code is pure: the membership protocol measures the gaps, and the replicated log
 * stores them.
 */
@NullMarked
package ha.model.detection;

import org.jspecify.annotations.NullMarked;
