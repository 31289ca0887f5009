/**
 * Converts a Pacemaker, Heartbeat or keepalived configuration to ours. It reports every setting
 * that was changed or has no equivalent.
 */
@NullMarked
package ha.pacemaker.importing;

import org.jspecify.annotations.NullMarked;
