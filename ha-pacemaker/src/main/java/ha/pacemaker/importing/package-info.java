/**
 * Moving over from Pacemaker, Heartbeat or keepalived: what their configuration says, as
 * definitions that a file of ours can hold, and a note of everything that changed on the way or has
 * no meaning here.
 */
@NullMarked
package ha.pacemaker.importing;

import org.jspecify.annotations.NullMarked;
