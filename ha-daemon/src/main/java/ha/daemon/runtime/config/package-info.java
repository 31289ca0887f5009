/** Parses configurations outside the event loop, and derives the link addresses from them. */
@NullMarked
package ha.daemon.runtime.config;

import org.jspecify.annotations.NullMarked;
