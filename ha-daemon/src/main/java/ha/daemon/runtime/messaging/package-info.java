/** Encodes, sends and receives the messages and heartbeats between daemons. */
@NullMarked
package ha.daemon.runtime.messaging;

import org.jspecify.annotations.NullMarked;
