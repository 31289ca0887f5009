/**
 * The daemon's main loop, and the I/O adapters that execute the core's effects.
 *
 * <p>{@link ha.daemon.runtime.loop.Loop} is the only thread that accesses the core. Anything that
 * can block (the disk, agents, fencing, links and the API) runs on other threads and posts its
 * result as an event.
 */
@NullMarked
package ha.daemon.runtime;

import org.jspecify.annotations.NullMarked;
