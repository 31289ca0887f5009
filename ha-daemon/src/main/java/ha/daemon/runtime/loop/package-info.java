/** The event loop that owns the core, and the worker threads for slow tasks. */
@NullMarked
package ha.daemon.runtime.loop;

import org.jspecify.annotations.NullMarked;
