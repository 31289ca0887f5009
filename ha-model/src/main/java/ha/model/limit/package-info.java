/** Bounds for the fields of requests and log entries, and the code that enforces them. */
@NullMarked
package ha.model.limit;

import org.jspecify.annotations.NullMarked;
