/** Connects the job engine and its features to the daemon's threads and to its API. */
@NullMarked
package ha.daemon.runtime.job;

import org.jspecify.annotations.NullMarked;
