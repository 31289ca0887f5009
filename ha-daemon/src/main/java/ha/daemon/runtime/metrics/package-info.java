/** Serves the Prometheus metrics over HTTP. */
@NullMarked
package ha.daemon.runtime.metrics;

import org.jspecify.annotations.NullMarked;
